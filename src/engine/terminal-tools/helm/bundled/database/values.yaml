# PostgreSQL reads these only on its first start, when its disk is empty.
auth:
  database: app
  username: app
  # Set your own. Everyone who can read a chart knows its defaults.
  password: change-me

persistence:
  # Needs a default StorageClass. If false, the data is deleted with the pod.
  enabled: true
  size: 1Gi

resources:
  requests:
    cpu: 100m
    memory: 128Mi
