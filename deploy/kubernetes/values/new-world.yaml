# A new world runs the servers' game without an activation. That is the chart's default; the file is kept for commands that name it.
platform:
  settings: { Game__ActivateInNewWorld: "true" }
