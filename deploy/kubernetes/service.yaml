# SPDX-License-Identifier: Apache-2.0
# Gives each pod a name (bezant-0.bezant). There is no port for calls: a node answers them only inside its pod.
apiVersion: v1
kind: Service
metadata:
  name: bezant
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: bezant}
  ports:
    - {name: peers, port: 7333, targetPort: peers}
---
# Gives the first pod the name that all nodes dial (`connect` in bezant.toml). Its address stays when the pod is replaced.
apiVersion: v1
kind: Service
metadata:
  name: bezant-first
spec:
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: bezant, statefulset.kubernetes.io/pod-name: bezant-0}
  ports:
    - {name: peers, port: 7333, targetPort: peers}
