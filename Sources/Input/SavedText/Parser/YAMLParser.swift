private import CYAML

/// Builds trees from libyaml's events. An alias shares its anchor's tree, so the work is linear in the text's length.
///
/// A document is read by one of two sets of rules. By the YAML specification, a repeated key is an error, and a written
/// key wins over one that `<<` merges in. For kubectl, the last value of a key wins.
package struct YAMLParser {
    /// Everything that was read from one text.
    struct Parsed {
        /// Empty documents are left out.
        var documents: [YAMLNode] = []
        /// The values in these documents, including each repetition by an alias.
        var valueCount: Int = 0
        var ignoredKeys: [IgnoredKey] = []
        /// The indices of the documents in which kubectl's rules were applied to a merge key or a repeated key.
        fileprivate var irregularDocuments: Set<Int> = []
    }

    private let parser: UnsafeMutablePointer<yaml_parser_t>
    /// The current event. It must be deleted before `next()` overwrites it.
    private let event: UnsafeMutablePointer<yaml_event_t>
    private let source: EditedText
    private let limits: YAMLLimits
    private let unread: YAMLSkippedKeys?
    /// Whether the document at an index is read by the specification.
    private let isStandard: (Int) -> Bool
    private var parsed = Parsed()
    /// The anchored values of the current document, with the number of values in each.
    private var anchors: [String: (node: YAMLNode, count: Int)] = [:]
    /// The number of values so far, for `limits.values`.
    private var count = 0
    /// Whether the parser is inside a list item of which only a few fields are needed.
    private var isInItem = false
    /// Whether the current document is read by kubectl's rules.
    private var followsKubectl = false

    /// All documents that are not empty, by the specification. Unlike `YAMLReader`, it repairs nothing in the text.
    package static func documents(of text: String, path: String, _ limits: YAMLLimits) throws(YAMLProblem) -> [YAMLNode]
    {
        try parse(EditedText(text, path: path), limits, nil) { _ in true }.documents
    }

    /// - Parameters:
    ///   - unread: the keys whose values are skipped.
    ///   - isForKubectl: selects the documents that are read by kubectl's rules.
    static func read(
        _ source: EditedText, _ limits: YAMLLimits, leavingOut unread: YAMLSkippedKeys?,
        isForKubectl: (YAMLNode) -> Bool
    ) throws(YAMLProblem) -> Parsed {
        // A document's kind is known only after parsing, so the rare text that needs both rules is parsed twice.
        let firstPass = try parse(source, limits, unread) { _ in false }
        let misread = firstPass.irregularDocuments.filter { !isForKubectl(firstPass.documents[$0]) }
        if misread.isEmpty { return firstPass }
        return try parse(source, limits, unread, misread.contains)
    }

    private static func parse(
        _ source: EditedText, _ limits: YAMLLimits, _ unread: YAMLSkippedKeys?, _ isStandard: @escaping (Int) -> Bool
    ) throws(YAMLProblem) -> Parsed {
        var text = source.text
        let result = text.withUTF8 { bytes -> Result<Parsed, YAMLProblem> in
            let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
            let event = UnsafeMutablePointer<yaml_event_t>.allocate(capacity: 1)
            event.initialize(to: yaml_event_t())
            defer {
                // Deleting an event twice is safe: a deleted one is empty.
                yaml_event_delete(event)
                parser.deallocate()
                event.deallocate()
            }
            guard yaml_parser_initialize(parser) != 0 else {
                return .failure(YAMLProblem(cause: .memory, location: .start(of: source.path)))
            }
            defer { yaml_parser_delete(parser) }
            yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
            yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
            var reader = YAMLParser(
                parser: parser, event: event, source: source, limits: limits, unread: unread, isStandard: isStandard)
            do throws(YAMLProblem) {
                try reader.readDocuments()
                return .success(reader.parsed)
            } catch {
                return .failure(error)
            }
        }
        // The anchor may be in a skipped value.
        if unread != nil, case .failure(let problem) = result, case .alias = problem.cause {
            return try parse(source, limits, nil, isStandard)
        }
        return try result.get()
    }

    private init(
        parser: UnsafeMutablePointer<yaml_parser_t>, event: UnsafeMutablePointer<yaml_event_t>, source: EditedText,
        limits: YAMLLimits, unread: YAMLSkippedKeys?, isStandard: @escaping (Int) -> Bool
    ) {
        self.isStandard = isStandard
        self.parser = parser
        self.event = event
        self.source = source
        self.limits = limits
        self.unread = unread
    }

    // MARK: Events

    private func next() throws(YAMLProblem) {
        guard yaml_parser_parse(parser, event) == 0 else { return }
        let mark = parser.pointee.problem_mark
        let location = source.location(line: Int(mark.line) + 1, column: Int(mark.column) + 1)
        switch parser.pointee.error {
        case YAML_MEMORY_ERROR: throw YAMLProblem(cause: .memory, location: location)
        case YAML_READER_ERROR:
            throw YAMLProblem(cause: .invalidCharacter(byte: Int(parser.pointee.problem_offset)), location: location)
        default:
            let phrase = parser.pointee.problem.map { String(cString: $0) } ?? ""
            throw YAMLProblem(cause: .syntax(phrase, line: Int(mark.line) + 1), location: location)
        }
    }

    /// The line of the current event, from 1. libyaml counts from 0.
    private var line: Int { Int(event.pointee.start_mark.line) + 1 }

    private var location: InputLocation {
        source.location(line: line, column: Int(event.pointee.start_mark.column) + 1)
    }

    private mutating func readDocuments() throws(YAMLProblem) {
        while true {
            try next()
            let type = event.pointee.type
            let location = location
            yaml_event_delete(event)
            if type == YAML_STREAM_END_EVENT || type == YAML_NO_EVENT { return }
            guard type == YAML_DOCUMENT_START_EVENT else { continue }
            anchors = [:]
            followsKubectl = !isStandard(parsed.documents.count)
            try next()
            let countBefore = count
            let root = try value(depth: 0, within: nil)
            if root.isNull { continue }
            parsed.documents.append(root)
            parsed.valueCount += count - countBefore
            guard parsed.documents.count <= limits.documents else {
                throw YAMLProblem(cause: .documents, location: location)
            }
        }
    }

    // MARK: Values

    /// Parses the value that begins at the current event. `parent` is the nearest key above it; nil at the root. It
    /// deletes each event that it consumes, so the caller continues with `next()`.
    private mutating func value(depth: Int, within parent: String?) throws(YAMLProblem) -> YAMLNode {
        let type = event.pointee.type
        let location = location
        let anchor = eventAnchor(event).map { String(cString: $0) }
        if type == YAML_ALIAS_EVENT {
            yaml_event_delete(event)
            guard let name = anchor, let known = anchors[name] else {
                throw YAMLProblem(cause: .alias(anchor ?? ""), location: location)
            }
            try add(known.count, at: location)
            return known.node
        }
        let countBefore = count
        try add(1, at: location)
        guard depth <= limits.depth else {
            yaml_event_delete(event)
            throw YAMLProblem(cause: .depth, location: location)
        }
        let tag = eventTag(event).map { String(cString: $0) }
        if let tag, !Self.isHarmless(tag, type) {
            yaml_event_delete(event)
            throw YAMLProblem(cause: .tag(tag), location: location)
        }
        let node: YAMLNode
        switch type {
        case YAML_SEQUENCE_START_EVENT:
            yaml_event_delete(event)
            node = try sequence(at: location, depth, within: parent)
        case YAML_MAPPING_START_EVENT:
            yaml_event_delete(event)
            node = try mapping(at: location, depth, within: parent)
        default:
            node = scalar(at: location, isText: tag == "tag:yaml.org,2002:str")
            yaml_event_delete(event)
        }
        if let anchor { anchors[anchor] = (node, count - countBefore) }
        return node
    }

    private mutating func add(_ more: Int, at location: InputLocation) throws(YAMLProblem) {
        count += more
        guard count <= limits.values else { throw YAMLProblem(cause: .values, location: location) }
    }

    /// Whether a tag is a standard one that changes nothing (`!!str 5s`, `!!map {}`). Numbers stay strings until they
    /// are read.
    private static func isHarmless(_ tag: String, _ type: yaml_event_type_t) -> Bool {
        let names =
            switch type {
            case YAML_MAPPING_START_EVENT: ["map"]
            case YAML_SEQUENCE_START_EVENT: ["seq"]
            default: ["str", "int", "float", "bool", "timestamp", "null", "merge"]
            }
        return tag.isEmpty || tag == "!" || names.contains { "tag:yaml.org,2002:" + $0 == tag }
    }

    private func scalar(at location: InputLocation, isText: Bool) -> YAMLNode {
        let bytes = UnsafeBufferPointer(start: scalarValue(event), count: scalarLength(event))
        let text = String(decoding: bytes, as: UTF8.self)
        let style: YAMLNode.Style =
            switch yaml_scalar_style_t(rawValue: UInt32(scalarStyle(event))) {
            case YAML_LITERAL_SCALAR_STYLE: .block
            case YAML_PLAIN_SCALAR_STYLE, YAML_ANY_SCALAR_STYLE: isText ? .quoted : .plain
            default: .quoted
            }
        return YAMLNode(content: .scalar(text, style), location: location)
    }

    private mutating func sequence(
        at location: InputLocation, _ depth: Int, within parent: String?
    ) throws(YAMLProblem) -> YAMLNode {
        var elements: [YAMLNode] = []
        while true {
            try next()
            if event.pointee.type == YAML_SEQUENCE_END_EVENT { break }
            if parent == "items", let unread { isInItem = unread.isItem(at: line) }
            let element = try value(depth: depth + 1, within: parent)
            elements.append(element)
        }
        yaml_event_delete(event)
        if parent == "items" { isInItem = false }
        return YAMLNode(content: .sequence(elements), location: location)
    }

    private mutating func mapping(
        at location: InputLocation, _ depth: Int, within parent: String?
    ) throws(YAMLProblem) -> YAMLNode {
        var keys = MappingKeys()
        while true {
            try next()
            if event.pointee.type == YAML_MAPPING_END_EVENT { break }
            let keyLocation = self.location
            let keyValue = try value(depth: depth + 1, within: nil)
            // Keys don't count as values.
            count -= 1
            guard case .scalar(let key, let style) = keyValue.content else {
                throw YAMLProblem(cause: .key, location: keyLocation)
            }
            let isMerge = key == "<<" && style == .plain
            // A second kind means that "---" is missing, and kubectl would drop a whole object.
            let beginsObject = parent == nil && (key == "kind" || key == "apiVersion")
            let allowsRepetition = followsKubectl && !beginsObject
            guard isMerge || keys.begin(key) || allowsRepetition else {
                throw YAMLProblem(cause: .duplicate(key: key), location: keyLocation)
            }
            try next()
            if let unread, let parent, unread.skips(key, in: parent, ofItem: isInItem) {
                keys.add(YAMLNode.Entry(key: key, keyLocation: keyLocation, value: try skipValue(depth: depth + 1)))
                continue
            }
            let value = try value(depth: depth + 1, within: key)
            if isMerge {
                try keys.merge(value)
            } else {
                keys.add(.init(key: key, keyLocation: keyLocation, value: value))
            }
        }
        yaml_event_delete(event)
        guard followsKubectl, !keys.isPlain else {
            return YAMLNode(content: .mapping(keys.standardEntries), location: location)
        }
        let (entries, ignored) = keys.kubectlEntries
        parsed.ignoredKeys += ignored
        parsed.irregularDocuments.insert(parsed.documents.count)
        return YAMLNode(content: .mapping(entries), location: location)
    }

    /// Skips an unread value and returns an empty placeholder.
    private mutating func skipValue(depth outer: Int) throws(YAMLProblem) -> YAMLNode {
        let location = location
        var depth = 0
        while true {
            let type = event.pointee.type
            switch type {
            case YAML_SEQUENCE_START_EVENT, YAML_MAPPING_START_EVENT:
                guard outer + depth <= limits.depth else { throw YAMLProblem(cause: .depth, location: self.location) }
                depth += 1
            case YAML_SEQUENCE_END_EVENT, YAML_MAPPING_END_EVENT: depth -= 1
            default: break
            }
            yaml_event_delete(event)
            if depth == 0 { return YAMLNode(content: .scalar("", .plain), location: location) }
            try next()
        }
    }
}
