name: Mosquitto
recognise:
  images: [eclipse-mosquitto, mosquitto]
  commands: [mosquitto]
images:
- {name: official, match: [library/eclipse-mosquitto]}
config:
- {files: [/mosquitto/config/mosquitto.conf], format: words}
- {fileIn: [c], format: words}
- {flags: long}
settings:
  listen:
    type: list
    is: "before('2') || isSet('listener', 'port') || args.exists(a, a.endsWith('no-auth.conf')) ? '*' : '127.0.0.1'"
    source: "eclipse/mosquitto: src/mosquitto.c, listeners__start_local_only"
  port: {type: port, default: 1883, is: "1883"}
  dataDir:
    keys: [persistence_location]
    default: /mosquitto/data
    is: "image == 'official' ? '/mosquitto/data' : ''"
    source: "eclipse/mosquitto: docker/2.0/Dockerfile"
modes:
- {name: separate, shape: separate}
