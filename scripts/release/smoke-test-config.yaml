# The config with which start-images.sh starts the portal. There is no cluster, so our backend plugin loads but stays off.
app:
  baseUrl: http://127.0.0.1:7007
backend:
  baseUrl: http://127.0.0.1:7007
  listen: { host: 127.0.0.1, port: 7007 }
  database:
    client: pg
    pluginDivisionMode: schema
    connection: { host: 127.0.0.1, user: postgres, database: postgres }
auth:
  providers: {}
permission:
  enabled: true
