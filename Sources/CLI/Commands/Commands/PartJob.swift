import Wording

/// A job file that makes a batch queue run all parts of a sweep.
struct PartJob {
    /// The scenario's name.
    let name: String
    /// The command for the whole sweep, without the program's name.
    let command: [String]
    let parts: Int
    /// The threads of each part, which is also the number of cores that it requests.
    let jobs: Int

    private var commandLine: [String] { command + ["--quiet", "--jobs", "\(jobs)", "--part", "/\(parts)"] }

    private var line: String { (["rehearse"] + commandLine).map(Phrase.shellQuoted).joined(separator: " ") }

    /// A job array that runs in the folder from which it is submitted. A job that ended early resumes when it is
    /// submitted again.
    var slurm: String {
        """
        #!/bin/sh
        #SBATCH --job-name=\(label)
        #SBATCH --array=1-\(parts)
        #SBATCH --cpus-per-task=\(jobs)
        #SBATCH --output=part-%a.log
        # When all parts are done: rehearse merge part-*-of-\(parts).jsonl
        exec \(line)

        """
    }

    /// An indexed Job. The model and the parts are in /work, on a claim that its pods share.
    func kubernetes(image: String) -> String {
        let arguments = commandLine.map { "            - \(PartJob.quoted($0))" }
        return """
            apiVersion: batch/v1
            kind: Job
            metadata:
              name: \(label)
            spec:
              completionMode: Indexed
              completions: \(parts)
              parallelism: \(parts)
              # A restarted part resumes where it stopped.
              backoffLimit: \(parts * 3)
              template:
                spec:
                  restartPolicy: Never
                  # Lets the image's default user write to the volume.
                  securityContext: {fsGroup: 65534}
                  containers:
                    - name: rehearse
                      image: \(PartJob.quoted(image))
                      workingDir: /work
                      args:
            \(arguments.joined(separator: "\n"))
                      resources:
                        requests: {cpu: "\(jobs)", memory: 512Mi}
                      volumeMounts:
                        - {name: work, mountPath: /work}
                  volumes:
                    # Holds the model; ReadWriteMany. When all parts are done: rehearse merge part-*-of-\(parts).jsonl
                    - name: work
                      persistentVolumeClaim: {claimName: rehearse}

            """
    }

    /// A name valid for both Slurm and Kubernetes: letters, digits and dashes.
    private var label: String {
        let plain = name.lowercased().map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" }
        return "rehearse-" + String(plain.prefix(50)).trimmingDashes
    }

    /// A JSON string is also a valid double-quoted YAML string.
    private static func quoted(_ text: String) -> String {
        "\"" + text.map { "\"\\".contains($0) ? "\\\($0)" : "\($0)" }.joined() + "\""
    }
}

extension String {
    fileprivate var trimmingDashes: String {
        var text = Substring(self)
        while text.last == "-" { text.removeLast() }
        while text.first == "-" { text.removeFirst() }
        return String(text)
    }
}
