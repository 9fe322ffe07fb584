# Objects of the kinds that only the genuine server lets a client create.
apiVersion: v1
kind: Node
metadata: {name: ash, labels: {node-role.kubernetes.io/operator: "", node-role.kubernetes.io/edge: ""}}
spec: {unschedulable: true}
status:
  conditions: [{type: Ready, status: "True"}]
  addresses: [{type: InternalIP, address: 192.0.2.1}]
  nodeInfo: {kubeletVersion: v1.34.0, osImage: Debian}
---
apiVersion: v1
kind: Event
metadata: {name: web.1}
involvedObject: {kind: Pod, namespace: default, name: web, fieldPath: "spec.containers{web}"}
source: {component: kubelet, host: ash}
type: Warning
reason: BackOff
message: " restarting "
firstTimestamp: "2010-01-01T00:00:00Z"
---
apiVersion: v1
kind: Endpoints
metadata: {name: many}
subsets: [{addresses: [{ip: 10.1.0.1}, {ip: 10.1.0.2}], ports: [{name: a, port: 80}, {name: b, port: 81}]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: many}
addressType: IPv4
ports: [{port: 80}]
endpoints: [{addresses: [10.1.0.1]}, {addresses: [10.1.0.2]}, {addresses: [10.1.0.3]}, {addresses: [10.1.0.4]}]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-1}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: db-1, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: u-1, controller: true}]}
revision: 2
data: {spec: {}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: replicated, annotations: {storageclass.kubernetes.io/is-default-class: "false"}}
provisioner: example.com/volumes
allowVolumeExpansion: true
