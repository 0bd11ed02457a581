# The values below a subchart's name override that chart's defaults.
web:
  message: Welcome to the shop

database:
  # The condition in Chart.yaml. If false, the subchart is left out.
  enabled: true
  auth:
    database: shop
