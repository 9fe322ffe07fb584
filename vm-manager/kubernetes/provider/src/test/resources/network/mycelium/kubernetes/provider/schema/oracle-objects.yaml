# Valid objects that use most fields of the schema.
apiVersion: v1
kind: Namespace
metadata: {name: shop, labels: {team: web}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}, annotations: {note: grüß}, finalizers: [example.com/a, example.com/b]}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports: [{containerPort: 80, name: http}]
        env: [{name: A, value: a}, {name: B, value: b}, {name: C, value: c}]
      - {name: proxy, image: "registry.example.com:5000/envoy"}
      volumes: [{name: data}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wide
  creationTimestamp: null
  ownerReferences: [{apiVersion: v1, kind: Node, name: ash, uid: u-1, controller: true, blockOwnerDeletion: false}]
spec:
  replicas: 0
  paused: yes
  minReadySeconds: 5
  revisionHistoryLimit: 0
  progressDeadlineSeconds: 60
  strategy: {rollingUpdate: {maxSurge: 2}}
  selector: {matchExpressions: [{key: app, operator: In, values: [wide, web]}]}
  template:
    metadata: {labels: {app: wide, empty: null}, annotations: {}}
    spec:
      serviceAccount: runner
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 10
      nodeSelector: {disk: ssd}
      nodeName: ash
      hostname: one
      subdomain: many
      hostNetwork: false
      hostIPC: true
      shareProcessNamespace: true
      hostUsers: true
      enableServiceLinks: false
      setHostnameAsFQDN: false
      priorityClassName: high
      priority: -5
      preemptionPolicy: Never
      runtimeClassName: runc
      os: {name: linux}
      dnsPolicy: None
      dnsConfig: {nameservers: [10.0.0.1], searches: [example.com.], options: [{name: ndots, value: "2"}, {name: edns0}]}
      hostAliases: [{ip: "::1", hostnames: [local.example.com]}]
      imagePullSecrets: [{name: registry}]
      readinessGates: [{conditionType: example.com/ready}]
      tolerations: [{key: a, operator: Equal, value: b, effect: NoExecute, tolerationSeconds: 0}, {operator: Exists}]
      topologySpreadConstraints:
      - {maxSkew: 1, minDomains: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor,
         nodeAffinityPolicy: Ignore, labelSelector: {}, matchLabelKeys: [revision]}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: cores, operator: Gt, values: ["2"]}]}]
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, preference: {matchFields: [{key: metadata.name, operator: In, values: [ash]}]}}
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaces: [a], namespaceSelector: {}}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: wide}}}}
      securityContext:
        {runAsUser: 0, runAsGroup: 1, runAsNonRoot: false, fsGroup: 2, supplementalGroups: [3, 4],
         fsGroupChangePolicy: OnRootMismatch, sysctls: [{name: net.core.somaxconn, value: "1024"}],
         seccompProfile: {type: RuntimeDefault}, seLinuxOptions: {user: u, role: r, type: t, level: l}}
      initContainers:
      - {name: init, image: "busybox@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef", command: [sh], args: ["", -c]}
      - {name: sidecar, image: "log:latest", restartPolicy: Always, startupProbe: {grpc: {port: 9}}}
      containers:
      - name: main
        image: app
        workingDir: /srv
        stdin: true
        stdinOnce: true
        tty: true
        terminationMessagePolicy: FallbackToLogsOnError
        ports: [{containerPort: 53, protocol: UDP, hostPort: 53, hostIP: 0.0.0.0}, {containerPort: 53}]
        envFrom: [{prefix: X_, configMapRef: {name: settings, optional: true}}, {secretRef: {name: login}}]
        env:
        - {name: EMPTY, value: ""}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
        - {name: LIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
        - {name: KEY, valueFrom: {configMapKeyRef: {name: settings, key: mode, optional: false}}}
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
        resources: {limits: {cpu: 2, memory: 1.5Gi, ephemeral-storage: 1e9}, requests: {cpu: "0.0001", memory: 1000000}}
        resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
        livenessProbe: {httpGet: {port: http, host: h, httpHeaders: [{name: X-A, value: ""}]}, terminationGracePeriodSeconds: 3}
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 1, timeoutSeconds: 2, periodSeconds: 3, successThreshold: 4}
        startupProbe: {exec: {command: ["true"]}, failureThreshold: 30}
        lifecycle: {postStart: {httpGet: {port: 80, scheme: HTTPS}}, preStop: {sleep: {seconds: 5}}}
        securityContext:
          {capabilities: {add: [NET_ADMIN], drop: [ALL]}, privileged: false, runAsUser: 1000, runAsGroup: 0, runAsNonRoot: true,
           readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, procMount: Default,
           appArmorProfile: {type: Localhost, localhostProfile: p}}
        volumeMounts:
        - {name: memory, mountPath: /tmp, mountPropagation: None}
        - {name: secret, mountPath: /etc/a, subPath: a, readOnly: true, recursiveReadOnly: Disabled}
        - {name: host, mountPath: /etc/b, subPathExpr: $(POD)}
        volumeDevices: [{name: claim, devicePath: /dev/data}]
      volumes:
      - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1024Mi}}
      - {name: host, hostPath: {path: /srv}}
      - {name: secret, secret: {secretName: login, defaultMode: 0400, optional: true, items: [{key: a, path: b/c, mode: 0}]}}
      - {name: config, configMap: {name: settings, optional: true, items: [{key: a, path: a}]}}
      - {name: claim, persistentVolumeClaim: {claimName: data, readOnly: true}}
      - {name: fields, downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}
      - name: all
        projected:
          sources:
          - secret: {name: login, optional: false}
          - configMap: {name: settings, items: [{key: a, path: a}]}
          - serviceAccountToken: {path: token, audience: x}
          - downwardAPI: {items: [{path: cpu, mode: 0444, resourceFieldRef: {containerName: main, resource: limits.cpu, divisor: 1m}}]}
      - name: scratch
        ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  hostNetwork: true
  initContainers: [{name: init, image: busybox}, {name: log, image: log, restartPolicy: Always}]
  containers:
  - {name: web, image: nginx, ports: [{containerPort: 80}], resources: {limits: {cpu: 500m, memory: 64Mi}}}
  - {name: proxy, image: envoy}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  ordinals: {start: 1}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "postgres:15", volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: replicated, resources: {requests: {storage: 10Gi}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  minReadySeconds: 1
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {nodeSelector: {a: b, c: d}, containers: [{name: agent, image: agent}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  template: {spec: {restartPolicy: Never, containers: [{name: run, image: busybox}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed, labels: {own: label}}
spec:
  {parallelism: 2, completions: 4, completionMode: Indexed, backoffLimitPerIndex: 1, maxFailedIndexes: 2, suspend: true,
   ttlSecondsAfterFinished: 0, activeDeadlineSeconds: 60, successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 1}]},
   podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {containerName: run, operator: In, values: [1, 2]}},
                              {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]},
   template: {metadata: {labels: {app: run}}, spec: {restartPolicy: Never, containers: [{name: run, image: busybox}]}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 3 * * *
  timeZone: Europe/Berlin
  startingDeadlineSeconds: 100
  jobTemplate:
    spec: {template: {spec: {restartPolicy: OnFailure, containers: [{name: run, image: busybox}]}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: 10.96.0.50, selector: {app: web}, ports: [{name: http, port: 80}, {name: dns, port: 53, protocol: UDP, targetPort: dns}]}
---
apiVersion: v1
kind: Service
metadata: {name: public}
spec:
  {type: LoadBalancer, clusterIP: 10.96.0.51, sessionAffinity: ClientIP, externalIPs: [192.0.2.1], loadBalancerIP: 192.0.2.2,
   loadBalancerSourceRanges: [192.0.2.0/24], loadBalancerClass: example.com/lb, publishNotReadyAddresses: true,
   trafficDistribution: PreferClose, selector: {app: web}, ports: [{port: 443, targetPort: 8443, nodePort: 30443, appProtocol: https}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}}
---
apiVersion: v1
kind: Service
metadata: {name: alias}
spec: {type: ExternalName, externalName: db.example.com.}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: traefik
  defaultBackend: {resource: {apiGroup: example.com, kind: Bucket, name: static}}
  tls: [{hosts: [example.com], secretName: tls}]
  rules:
  - {host: example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: "*.example.com", http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: web, port: {name: http}}}}]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress: [{from: [{podSelector: {}, namespaceSelector: {matchLabels: {team: web}}}], ports: [{port: 5432, endPort: 5433}]}, {}]
  egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{port: dns, protocol: UDP}]}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {mode: fast, empty: ""}
binaryData: {logo.png: AAEC}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
immutable: true
data: {user: YWRtaW4=, password: b2xk}
stringData: {password: geheim}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  {accessModes: [ReadWriteOnce], storageClassName: "", selector: {matchLabels: {a: b}}, volumeName: one,
   resources: {requests: {storage: 0.5Gi}, limits: {storage: 2G}}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: limits}
spec:
  hard: {requests.cpu: "1000m", limits.memory: 2048Mi, pods: 10}
  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [none]}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: runner}
automountServiceAccountToken: false
secrets: [{name: login}]
imagePullSecrets: [{name: registry}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "app:reader"}
rules: [{apiGroups: [""], resources: [pods], resourceNames: [web], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {kind: Role, name: "app:reader"}
subjects: [{kind: User, name: admin}, {kind: Group, name: staff}, {kind: ServiceAccount, name: runner, namespace: default}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}, unhealthyPodEvictionPolicy: AlwaysAllow}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader}
spec:
  {holderIdentity: a, leaseDurationSeconds: 15, leaseTransitions: 0, acquireTime: "2025-01-31T12:00:00.000001Z",
   renewTime: "2025-01-31T14:00:00.500000+02:00"}
