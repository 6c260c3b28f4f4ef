# Apply after any environment's file: sends logs to a single Elasticsearch node. To read them: kubectl -n monitoring port-forward service/kibana 5601
platform:
  monitoring: { elasticsearch: true }
