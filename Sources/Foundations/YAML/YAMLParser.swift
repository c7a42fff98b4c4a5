private import CYAML

/// Builds trees from libyaml's events. An alias shares its anchor's tree, so the work is linear in the text's length.
package struct YAMLParser {
    private let parser: UnsafeMutablePointer<yaml_parser_t>
    private let event: UnsafeMutablePointer<yaml_event_t>
    private let limits: YAMLLimits
    private let unread: YAMLSkippedKeys?
    private var anchors: [String: YAMLValue] = [:]
    /// The number of values so far, for `limits.values`.
    private var count = 0
    /// Whether the parser is inside a list item of which only a few fields are needed.
    private var isInItem = false
    /// Whether the document at an index is read by the specification, and not as kubectl reads it.
    private let isStandard: (Int) -> Bool
    private var followsKubectl = false
    /// The overridden keys of the current document.
    private var ignoredKeys: [YAMLValue.IgnoredKey] = []
    /// The documents in which kubectl's rules were applied to a merge key or a repeated key.
    private var irregularDocuments: Set<Int> = []
    private var documentIndex = 0

    /// All documents of a text that are not empty.
    ///
    /// - Parameters:
    ///   - unread: the keys whose values are skipped.
    ///   - isForKubectl: selects the documents in which the last value of a key wins, as it does for kubectl. In others
    ///     a repeated key is an error, and a written key wins over a merged one.
    package static func documents(
        of text: String, _ limits: YAMLLimits, leavingOut unread: YAMLSkippedKeys? = nil,
        isForKubectl: ((YAMLValue) -> Bool)? = nil
    ) throws(YAMLProblem) -> [YAMLValue] {
        guard let isForKubectl else { return try parse(text, limits, unread) { _ in true }.documents }
        // A document's kind is known only after parsing, so the rare text that needs both rules is parsed twice.
        let first = try parse(text, limits, unread) { _ in false }
        let standard = first.irregular.filter { !isForKubectl(first.documents[$0]) }
        return standard.isEmpty ? first.documents : try parse(text, limits, unread, standard.contains).documents
    }

    private typealias Parsed = (documents: [YAMLValue], irregular: Set<Int>)

    private static func parse(
        _ text: String, _ limits: YAMLLimits, _ unread: YAMLSkippedKeys?, _ isStandard: @escaping (Int) -> Bool
    ) throws(YAMLProblem) -> Parsed {
        var text = text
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
                return .failure(YAMLProblem(what: .memory, position: .init(line: 1, column: 1)))
            }
            defer { yaml_parser_delete(parser) }
            yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
            yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
            var reader = YAMLParser(
                parser: parser, event: event, limits: limits, unread: unread, isStandard: isStandard)
            do throws(YAMLProblem) {
                let documents = try reader.documents()
                return .success((documents, reader.irregularDocuments))
            } catch {
                return .failure(error)
            }
        }
        // The anchor may be in a skipped value.
        if unread != nil, case .failure(let problem) = result, case .alias = problem.what {
            return try parse(text, limits, nil, isStandard)
        }
        return try result.get()
    }

    private init(
        parser: UnsafeMutablePointer<yaml_parser_t>, event: UnsafeMutablePointer<yaml_event_t>, limits: YAMLLimits,
        unread: YAMLSkippedKeys?, isStandard: @escaping (Int) -> Bool
    ) {
        self.isStandard = isStandard
        self.parser = parser
        self.event = event
        self.limits = limits
        self.unread = unread
    }

    // MARK: Events

    private func next() throws(YAMLProblem) {
        guard yaml_parser_parse(parser, event) == 0 else { return }
        let mark = parser.pointee.problem_mark
        let position = YAMLValue.Position(line: Int(mark.line) + 1, column: Int(mark.column) + 1)
        switch parser.pointee.error {
        case YAML_MEMORY_ERROR: throw YAMLProblem(what: .memory, position: position)
        case YAML_READER_ERROR:
            throw YAMLProblem(what: .invalidCharacter(byte: Int(parser.pointee.problem_offset)), position: position)
        default:
            let phrase = parser.pointee.problem.map { String(cString: $0) } ?? ""
            throw YAMLProblem(what: .syntax(phrase), position: position)
        }
    }

    private var position: YAMLValue.Position {
        let mark = event.pointee.start_mark
        return YAMLValue.Position(line: Int(mark.line) + 1, column: Int(mark.column) + 1)
    }

    private mutating func documents() throws(YAMLProblem) -> [YAMLValue] {
        var documents: [YAMLValue] = []
        while true {
            try next()
            let type = event.pointee.type
            let position = position
            yaml_event_delete(event)
            if type == YAML_STREAM_END_EVENT || type == YAML_NO_EVENT { return documents }
            guard type == YAML_DOCUMENT_START_EVENT else { continue }
            anchors = [:]
            ignoredKeys = []
            documentIndex = documents.count
            followsKubectl = !isStandard(documentIndex)
            try next()
            var root = try value(depth: 0, within: nil)
            root.ignoredKeys = ignoredKeys
            if case .scalar(let text, .plain) = root.content, ["", "~", "null", "Null", "NULL"].contains(text) {
                continue
            }
            documents.append(root)
            guard documents.count <= limits.documents else { throw YAMLProblem(what: .documents, position: position) }
        }
    }

    // MARK: Values

    /// Parses the value that begins at the current event.
    private mutating func value(depth: Int, within parent: String?) throws(YAMLProblem) -> YAMLValue {
        let (type, position) = (event.pointee.type, position)
        let anchor = eventAnchor(event).map { String(cString: $0) }
        if type == YAML_ALIAS_EVENT {
            yaml_event_delete(event)
            guard let name = anchor, let known = anchors[name] else {
                throw YAMLProblem(what: .alias(anchor ?? ""), position: position)
            }
            try add(known.count, at: position)
            return YAMLValue(content: known.content, position: known.position, count: known.count)
        }
        try add(1, at: position)
        guard depth <= limits.depth else {
            yaml_event_delete(event)
            throw YAMLProblem(what: .depth, position: position)
        }
        let tag = eventTag(event).map { String(cString: $0) }
        if let tag, !Self.isHarmless(tag, type) {
            yaml_event_delete(event)
            throw YAMLProblem(what: .tag(tag), position: position)
        }
        var found: YAMLValue
        switch type {
        case YAML_SEQUENCE_START_EVENT:
            yaml_event_delete(event)
            found = try sequence(at: position, depth, within: parent)
        case YAML_MAPPING_START_EVENT:
            yaml_event_delete(event)
            found = try mapping(at: position, depth, within: parent)
        default:
            found = scalar(at: position, isText: tag == "tag:yaml.org,2002:str")
            yaml_event_delete(event)
        }
        if let anchor { anchors[anchor] = found }
        return found
    }

    private mutating func add(_ more: Int, at position: YAMLValue.Position) throws(YAMLProblem) {
        count += more
        guard count <= limits.values else { throw YAMLProblem(what: .values, position: position) }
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

    private func scalar(at position: YAMLValue.Position, isText: Bool) -> YAMLValue {
        let bytes = UnsafeBufferPointer(start: scalarValue(event), count: scalarLength(event))
        let text = String(decoding: bytes, as: UTF8.self)
        let style: YAMLValue.Style =
            switch yaml_scalar_style_t(rawValue: UInt32(scalarStyle(event))) {
            case YAML_LITERAL_SCALAR_STYLE: .block
            case YAML_PLAIN_SCALAR_STYLE, YAML_ANY_SCALAR_STYLE: isText ? .quoted : .plain
            default: .quoted
            }
        return YAMLValue(content: .scalar(text, style), position: position, count: 1)
    }

    private mutating func sequence(
        at position: YAMLValue.Position, _ depth: Int, within parent: String?
    ) throws(YAMLProblem) -> YAMLValue {
        var elements: [YAMLValue] = []
        var total = 1
        while true {
            try next()
            if event.pointee.type == YAML_SEQUENCE_END_EVENT { break }
            if parent == "items", let unread { isInItem = unread.isItem(at: self.position.line) }
            let element = try value(depth: depth + 1, within: parent)
            total += element.count
            elements.append(element)
        }
        yaml_event_delete(event)
        if parent == "items" { isInItem = false }
        return YAMLValue(content: .sequence(elements), position: position, count: total)
    }

    private mutating func mapping(
        at position: YAMLValue.Position, _ depth: Int, within parent: String?
    ) throws(YAMLProblem) -> YAMLValue {
        var keys = MappingKeys()
        var total = 1
        while true {
            try next()
            if event.pointee.type == YAML_MAPPING_END_EVENT { break }
            let keyLocation = self.position
            let keyValue = try value(depth: depth + 1, within: nil)
            // Keys don't count as values.
            count -= 1
            guard case .scalar(let key, let style) = keyValue.content else {
                throw YAMLProblem(what: .key, position: keyLocation)
            }
            let isMerge = key == "<<" && style == .plain
            // A second kind means that "---" is missing, and kubectl would drop a whole object.
            let beginsObject = parent == nil && (key == "kind" || key == "apiVersion")
            let allowsRepetition = followsKubectl && !beginsObject
            guard isMerge || keys.begin(key) || allowsRepetition else {
                throw YAMLProblem(what: .duplicate(key: key), position: keyLocation)
            }
            try next()
            if let unread, let parent, unread.skips(key, in: parent, ofItem: isInItem) {
                keys.add(YAMLValue.Entry(key: key, position: keyLocation, value: try skipValue(depth: depth + 1)))
                continue
            }
            let value = try value(depth: depth + 1, within: key)
            total += value.count
            if isMerge { try keys.merge(value) } else { keys.add(.init(key: key, position: keyLocation, value: value)) }
        }
        yaml_event_delete(event)
        guard followsKubectl, !keys.isPlain else {
            return YAMLValue(content: .mapping(keys.standardEntries), position: position, count: total)
        }
        let (entries, ignored) = keys.kubectlEntries
        ignoredKeys += ignored
        irregularDocuments.insert(documentIndex)
        return YAMLValue(content: .mapping(entries), position: position, count: total)
    }

    /// Skips an unread value and returns an empty placeholder.
    private mutating func skipValue(depth outer: Int) throws(YAMLProblem) -> YAMLValue {
        let position = position
        var depth = 0
        while true {
            let type = event.pointee.type
            let start = self.position
            yaml_event_delete(event)
            switch type {
            case YAML_SEQUENCE_START_EVENT, YAML_MAPPING_START_EVENT:
                guard outer + depth <= limits.depth else { throw YAMLProblem(what: .depth, position: start) }
                depth += 1
            case YAML_SEQUENCE_END_EVENT, YAML_MAPPING_END_EVENT: depth -= 1
            default: break
            }
            if depth == 0 { return YAMLValue(content: .scalar("", .plain), position: position, count: 1) }
            try next()
        }
    }
}
