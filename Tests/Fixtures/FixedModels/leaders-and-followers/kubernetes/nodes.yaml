# Three workers on which everything fits.
apiVersion: v1
kind: List
items:
  - {kind: Node, metadata: {name: a, labels: {kubernetes.io/hostname: a}}, status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}}
  - {kind: Node, metadata: {name: b, labels: {kubernetes.io/hostname: b}}, status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}}
  - {kind: Node, metadata: {name: c, labels: {kubernetes.io/hostname: c}}, status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}}
  - kind: StorageClass
    metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
  - kind: ConfigMap
    metadata: {name: conf}
    data: {redis.conf: "cluster-enabled yes\ncluster-node-timeout 5000\n"}
