# Synthetic: Longhorn volumes, which any worker can attach. They hold only nodes.conf and the snapshot of a resync.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: longhorn
provisioner: driver.longhorn.io
allowVolumeExpansion: true
