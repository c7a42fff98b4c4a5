import SavedText

/// The fields and values that the API server accepts in the kinds of object that describe the servers.
enum ObjectSchema {
    /// The fields of each type, separated by whitespace:
    /// - `name:Type` is a field. A capitalised type is another entry here, and a lower-case one is a `ValueFormat`.
    /// - `name!:Type` is required, and a `name` without a type is not checked.
    /// - `[Type]` is a list. `A|B` is a choice of literal values, and `A|` allows only `A`.
    /// - `*` allows further fields, which are not validated.
    private static let definitions: [String: String] = [
        "StatefulSet": "\(objectFields) apiVersion:apps/v1| spec!:SetSpec",
        "Deployment": "\(objectFields) apiVersion:apps/v1| spec!:SetSpec",
        "Service": "\(objectFields) apiVersion:v1| spec:ServiceSpec",
        "ConfigMap": "\(objectFields) apiVersion:v1| data:files binaryData:encodedFiles immutable:flag",
        "Secret": "\(objectFields) apiVersion:v1| data:encodedFiles stringData:files type:text immutable:flag",
        "PodDisruptionBudget": "\(objectFields) apiVersion:policy/v1| spec:BudgetSpec",
        "NetworkPolicy": "\(objectFields) apiVersion spec",
        "ServiceAccount": "\(objectFields) apiVersion:v1| automountServiceAccountToken:flag *",
        "PersistentVolumeClaim": "\(objectFields) apiVersion:v1| spec!:ClaimSpec",
        "PersistentVolume": "\(objectFields) apiVersion:v1| spec!:VolumeSpec",
        "StorageClass": "\(objectFields) apiVersion:storage.k8s.io/v1| provisioner!:text allowVolumeExpansion:flag *",
        "Namespace": "\(objectFields) apiVersion:v1| spec",
        "Metadata": """
        name:domain namespace:name labels:labels annotations:annotations uid resourceVersion generation
        creationTimestamp ownerReferences finalizers managedFields generateName selfLink
        """,
        "SetSpec": """
        replicas:count selector!:Selector template!:Template serviceName:text minReadySeconds:count
        volumeClaimTemplates:[PersistentVolumeClaim] podManagementPolicy:OrderedReady|Parallel
        updateStrategy:Strategy revisionHistoryLimit:count persistentVolumeClaimRetentionPolicy:Retention ordinals
        strategy paused:flag progressDeadlineSeconds:count
        """,
        "Strategy": "type:RollingUpdate|OnDelete rollingUpdate:Rolling",
        "Rolling": "partition:count maxUnavailable:share",
        "Retention": "whenDeleted:Retain|Delete whenScaled:Retain|Delete",
        "Selector": "matchLabels:labels matchExpressions:[Requirement]",
        "Requirement": "key!:key operator!:In|NotIn|Exists|DoesNotExist|Gt|Lt values:[labelValue]",
        "Template": "metadata:Metadata spec!:PodSpec",
        "PodSpec": """
        containers!:[Container] initContainers:[Container] volumes:[Volume] affinity:Affinity nodeSelector:labels
        tolerations:[Toleration] topologySpreadConstraints:[Spread] terminationGracePeriodSeconds:count
        restartPolicy:Always| serviceAccountName:domain priorityClassName:domain securityContext:PodSecurity
        automountServiceAccountToken:flag enableServiceLinks:flag hostNetwork:flag imagePullSecrets:[Source] *
        """,
        "Container": """
        name!:name image!:text command:[text] args:[text] env:[Variable] envFrom:[Sources] ports:[Port]
        resources:Resources volumeMounts:[Mount] livenessProbe:Probe readinessProbe:Probe startupProbe:Probe
        lifecycle:Lifecycle securityContext:Security imagePullPolicy:Always|IfNotPresent|Never workingDir:text
        terminationMessagePolicy:File|FallbackToLogsOnError stdin:flag tty:flag *
        """,
        "Variable": "name!:text value:text valueFrom:ValueSource",
        "ValueSource": "fieldRef:FieldSource secretKeyRef:KeySource configMapKeyRef:KeySource resourceFieldRef",
        "FieldSource": "apiVersion:v1| fieldPath!:podField",
        "KeySource": "name!:domain key!:fileName optional:flag",
        "Sources": "prefix:text configMapRef:Source secretRef:Source",
        "Source": "name:text optional:flag",
        "Port": "name:portName containerPort!:port hostPort:count hostIP:text protocol:TCP|UDP|SCTP",
        "Resources": "requests:amounts limits:amounts claims",
        "Mount": """
        name!:text mountPath!:text subPath:relativePath subPathExpr:relativePath readOnly:flag mountPropagation
        recursiveReadOnly
        """,
        "Probe": """
        exec:Exec tcpSocket:Socket httpGet:Socket grpc initialDelaySeconds:count periodSeconds:count
        timeoutSeconds:count successThreshold:count failureThreshold:count terminationGracePeriodSeconds:positive
        """,
        "Exec": "command!:[text]",
        "Socket": "port!:portOrName host:text path:text scheme:HTTP|HTTPS httpHeaders",
        "Lifecycle": "preStop:Hook postStart:Hook",
        "Hook": "exec:Exec httpGet:Socket tcpSocket:Socket sleep",
        "PodSecurity": """
        \(userFields) fsGroup:count fsGroupChangePolicy:Always|OnRootMismatch supplementalGroups:[count] sysctls
        """,
        "Security": """
        \(userFields) privileged:flag allowPrivilegeEscalation:flag readOnlyRootFilesystem:flag
        capabilities:Capabilities
        """,
        "Capabilities": "add:[text] drop:[text]",
        "Profile": "type!:RuntimeDefault|Unconfined|Localhost localhostProfile",
        "Volume": "name!:name configMap:Files secret:Files emptyDir:EmptyDir hostPath:HostPath *",
        "Files": "name:text secretName:text items:[FileItem] defaultMode:mode optional:flag",
        "FileItem": "key!:text path!:relativePath mode:mode",
        "EmptyDir": "medium:text sizeLimit:amount",
        "HostPath": "path!:text type:Directory|DirectoryOrCreate|File|FileOrCreate|Socket|CharDevice|BlockDevice",
        "Affinity": "nodeAffinity:NodeAffinity podAffinity:PodAffinity podAntiAffinity:PodAffinity",
        "PodAffinity": "required\(schedulingSuffix):[PodTerm] preferred\(schedulingSuffix):[WeightedPodTerm]",
        "WeightedPodTerm": "weight!:weight podAffinityTerm!:PodTerm",
        "PodTerm": """
        topologyKey!:key labelSelector:Selector namespaces:[name] namespaceSelector:Selector matchLabelKeys
        mismatchLabelKeys
        """,
        "NodeAffinity": "required\(schedulingSuffix):NodeTerms preferred\(schedulingSuffix):[WeightedNodeTerm]",
        "NodeTerms": "nodeSelectorTerms!:[NodeTerm]",
        "WeightedNodeTerm": "weight!:weight preference:NodeTerm",
        "NodeTerm": "matchExpressions:[Requirement] matchFields",
        "Toleration": """
        key:key operator:Exists|Equal value:labelValue effect:NoSchedule|PreferNoSchedule|NoExecute
        tolerationSeconds:count
        """,
        "Spread": """
        maxSkew!:positive topologyKey!:text whenUnsatisfiable!:DoNotSchedule|ScheduleAnyway minDomains:positive
        labelSelector:Selector nodeAffinityPolicy:Honor|Ignore nodeTaintsPolicy:Honor|Ignore matchLabelKeys
        """,
        "ClaimSpec": "\(accessModes) resources!:Resources storageClassName:domain selector:Selector *",
        "VolumeSpec": "\(accessModes) capacity!:amounts persistentVolumeReclaimPolicy:Retain|Delete|Recycle *",
        "ServiceSpec": """
        ports:[ServicePort] selector:labels type:ClusterIP|NodePort|LoadBalancer|ExternalName clusterIP:text
        publishNotReadyAddresses:flag sessionAffinity:None|ClientIP *
        """,
        "ServicePort": "name:name port!:port targetPort:portOrName nodePort:count protocol:TCP|UDP|SCTP appProtocol",
        "BudgetSpec": """
        selector:Selector minAvailable:share maxUnavailable:share
        unhealthyPodEvictionPolicy:IfHealthyBudget|AlwaysAllow
        """,
    ]

    private static let objectFields: String = "kind metadata:Metadata status"
    private static let schedulingSuffix: String = "DuringSchedulingIgnoredDuringExecution"
    private static let userFields: String =
        "runAsUser:count runAsGroup:count runAsNonRoot:flag seccompProfile:Profile appArmorProfile seLinuxOptions"
    private static let accessModes: String = "accessModes!:[ReadWriteOnce|ReadWriteMany|ReadOnlyMany|ReadWriteOncePod]"

    struct Field {
        let type: String?
        let isRequired: Bool
    }

    /// The parsed `definitions`, by type name and then by field name.
    static let types: [String: [String: Field]] = definitions.mapValues { text in
        var fields: [String: Field] = [:]
        for parts in text.split(whereSeparator: \.isWhitespace).map({ $0.split(separator: ":") }) {
            let name: String = parts[0].filter { $0 != "!" }
            let type = parts.dropFirst().first.map(String.init)
            fields[name] = Field(type: type, isRequired: parts[0].hasSuffix("!"))
        }
        return fields
    }

    static func violations(in object: YAMLNode, kind: String) -> [Violation] {
        // Only the types of whole objects have the field `kind`. Other kinds of object are not checked.
        guard types[kind]?["kind"] != nil else { return [] }
        return violations(in: object, type: kind, at: FieldPath())
    }

    private static func violations(in node: YAMLNode, type: String, at path: FieldPath) -> [Violation] {
        if type.hasPrefix("[") {
            guard let items = node.elements else { return [Violation(path, "must be a list")] }
            return items.enumerated().flatMap { index, item in
                violations(
                    in: item, type: String(type.dropFirst().dropLast()),
                    at: path.appending(item: item.itemName ?? "\(index)"))
            }
        }
        if type.contains("|") {
            let choices = type.split(separator: "|").map(String.init)
            if let text = node.text, text.isEmpty || choices.contains(text) { return [] }
            return [Violation(path, "must be \(choices.joined(separator: " or "))")]
        }
        guard let fields = types[type] else {
            guard let format = ValueFormat(rawValue: type) else {
                preconditionFailure("the schema lacks the type \(type)")
            }
            return format.accepts(node) ? [] : [Violation(path, "must be \(format.description)")]
        }
        guard let entries = node.entries else { return [Violation(path, "must be a mapping")] }
        let missing = fields.filter { name, field in
            field.isRequired
                && (node.at(name) == nil || node[name]?.text == "" || node[name]?.elements?.isEmpty == true)
        }
        var problems = missing.keys.sorted().map { Violation(path.appending($0), "is required") }
        for entry in entries where !entry.value.isNull {
            if let fieldType = fields[entry.key]?.type {
                problems += violations(in: entry.value, type: fieldType, at: path.appending(entry.key))
            } else if fields[entry.key] == nil, fields["*"] == nil {
                problems.append(Violation(path.appending(entry.key), "is not a known field", isCertain: false))
            }
        }
        return problems
            + FieldRelations.violations(in: node, type: type).map {
                Violation(FieldPath(parts: path.parts + $0.path.parts), $0.predicate)
            }
    }
}

/// A reason for the API server to reject an object. It never quotes a value.
struct Violation: Hashable {
    let path: FieldPath
    /// The rest of the message after the path, such as "is required".
    let predicate: String
    /// False if a newer Kubernetes may accept it.
    let isCertain: Bool

    init(_ path: FieldPath, _ predicate: String, isCertain: Bool = true) {
        self.path = path
        self.predicate = predicate
        self.isCertain = isCertain
    }

    init(_ keys: String, _ predicate: String) {
        self.init(FieldPath(parts: keys.split(separator: ".").map(String.init)), predicate)
    }
}
