# An add-on: a new world runs the servers' game without an activation. `aspire deploy` adds it when it installs the chart.
platform:
  settings: { Game__ActivateInNewWorld: "true" }
