apiVersion: v1
kind: ConfigMap
metadata: {name: site}
data:
  index.html: "first\n"
  run.sh: "#!/bin/sh\necho executable\n"
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000, runAsNonRoot: true, fsGroup: 2000}
      containers:
        - name: web
          image: busybox
          command: [httpd, -f, -p, "$(PORT)", -h, /site]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {port: http}, periodSeconds: 1}
          env:
            - {name: PORT, value: "8080"}
            - {name: VERSION, value: one}
            - {name: PASSWORD, valueFrom: {secretKeyRef: {name: keys, key: password}}}
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: GREETING, value: "$(VERSION) $(PASSWORD) from $(POD)"}
          volumeMounts:
            - {name: site, mountPath: /site}
            - {name: keys, mountPath: /keys/large, subPath: large}
      volumes:
        - {name: site, configMap: {name: site, defaultMode: 0755}}
        - {name: keys, secret: {secretName: keys, defaultMode: 0400}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: http}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: count}
spec:
  completions: 2
  completionMode: Indexed
  template:
    spec:
      restartPolicy: Never
      containers: [{name: count, image: busybox, command: [echo, "index $(JOB_COMPLETION_INDEX)"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: failing}
spec:
  restartPolicy: Never
  containers: [{name: failing, image: busybox, command: [sh, -c, exit 3]}]
---
apiVersion: v1
kind: Pod
metadata: {name: as-root}
spec:
  securityContext: {runAsNonRoot: true}
  containers: [{name: as-root, image: busybox, command: [sleep, "1000"]}]
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  clusterIP: None
  selector: {app: db}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000, fsGroup: 2000}
      initContainers: [{name: prepare, image: busybox, command: [touch, /data/prepared], volumeMounts: [{name: data, mountPath: /data}]}]
      containers:
        - name: db
          image: busybox
          command: [sleep, "1000"]
          volumeMounts: [{name: data, mountPath: /data}, {name: scratch, mountPath: /tmp}]
      volumes: [{name: scratch, emptyDir: {}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
