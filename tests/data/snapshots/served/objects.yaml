apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: trips.travel.example}
spec:
  group: travel.example
  names: {plural: trips, singular: trip, kind: Trip, shortNames: [tr]}
  scope: Namespaced
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {to: {type: string, default: "home"}}}}}}, subresources: {status: {}}, additionalPrinterColumns: [{name: To, type: string, jsonPath: .spec.to}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tickets.travel.example}
spec:
  group: travel.example
  names: {plural: tickets, singular: ticket, kind: Ticket, listKind: TicketList, categories: [all]}
  scope: Cluster
  conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: a, namespace: shop, path: /c}}}}
  versions:
  - {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}, additionalPrinterColumns: [{name: Price, type: integer, jsonPath: .price, priority: 1, description: a price}]}
  - {name: v1, served: true, storage: false, deprecated: true, schema: {openAPIV3Schema: {type: object, properties: {price: {type: integer}}}}, subresources: {scale: {specReplicasPath: .spec.n, statusReplicasPath: .status.n}}, selectableFields: [{jsonPath: .price}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: shop}
spec: {minReplicas: 1, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}], behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: shop}
spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}}], ports: [{port: http}, {port: 80, endPort: 90}]}, {}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {capacity: {storage: 1.5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /d}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: slow}
provisioner: example/slow
parameters: {a: b}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: csi.example}
spec: {}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: shop}
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a, env: [{name: A}, {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}], resources: {limits: {cpu: 0.1, memory: 1e3}}, livenessProbe: {httpGet: {port: 80}}}], volumes: [{name: c, configMap: {name: settings, defaultMode: 256}}, {name: e, emptyDir: {}}]}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: check}
webhooks: [{name: check.shop.example, failurePolicy: Ignore, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {caBundle: "", service: {name: a, namespace: shop}}, rules: [{apiGroups: [nothing.example], apiVersions: ["*"], operations: [CREATE], resources: [a]}]}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: ci}
spec: {hard: {pods: "100", requests.cpu: "4000m"}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: l, namespace: ci}
spec: {limits: [{type: Container, max: {memory: 2048Mi}}]}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: i}
spec: {controller: shop.example/i}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: r}
handler: r
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: nothing, namespace: ci}
rules: []
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: sum}
aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}
rules: null
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: nobody, namespace: ci}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: nothing}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: old, namespace: ci}
spec: {selector: {a: b}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
---
apiVersion: v1
kind: Endpoints
metadata: {name: hand, namespace: ci}
subsets: [{addresses: [{ip: 203.0.113.7}], ports: [{port: 80}]}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: bytes, namespace: ci}
binaryData: {a: /wA=}
immutable: true
---
apiVersion: v1
kind: PodTemplate
metadata: {name: t, namespace: ci}
template: {spec: {containers: [{name: a, image: a, securityContext: {capabilities: {drop: [ALL]}}}], tolerations: [{operator: Exists}], affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: a, labelSelector: {}}}]}}}}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: shop}
stringData: {password: open sesame, empty: ""}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}], type: NodePort}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec: {replicas: 0, selector: {matchLabels: {app: web}}, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", ports: [{name: http, containerPort: 80}]}]}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database, namespace: shop}
spec: {serviceName: database, selector: {matchLabels: {app: database}}, template: {metadata: {labels: {app: database}}, spec: {containers: [{name: a, image: a}]}}, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: ci}
spec: {schedule: "*/5 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once, namespace: ci}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: alone, namespace: ci}
spec: {containers: [{name: a, image: a, resources: {requests: {cpu: 1500m, memory: 0.5Gi}}}], tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 0}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop}
spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 1Gi}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: shop}
spec: {rules: [{host: shop.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: shop}
spec: {maxUnavailable: 10%, selector: {matchLabels: {app: web}}}
