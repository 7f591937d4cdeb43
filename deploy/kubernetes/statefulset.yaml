# SPDX-License-Identifier: Apache-2.0
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bezant
spec:
  serviceName: bezant
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: bezant}
  template:
    metadata:
      labels: {app.kubernetes.io/name: bezant}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 733
        runAsGroup: 733
        fsGroup: 733
        # By default each mount makes all files readable for the group, and the node refuses keys that a group may read.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: bezant}
      containers:
        - name: node
          image: bezant
          imagePullPolicy: IfNotPresent
          args: [node, --config, /etc/bezant/bezant.toml, --advertise, '$(POD_IP):7333']
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
          ports:
            - {name: peers, containerPort: 7333}
          # Probes run inside the pod, because the node has no port for calls from outside.
          startupProbe:
            exec: {command: [bezant, rpc, uptime]}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 60
          livenessProbe:
            exec: {command: [bezant, rpc, uptime]}
            periodSeconds: 30
            timeoutSeconds: 30
          readinessProbe:
            exec: {command: [bezant, rpc, uptime]}
            periodSeconds: 10
            timeoutSeconds: 10
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 4Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/bezant}
            - {name: config, mountPath: /etc/bezant, readOnly: true}
      volumes:
        - name: config
          configMap: {name: bezant}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
