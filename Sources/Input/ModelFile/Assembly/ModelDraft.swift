import InputFields
import ModelSources
import RedisText
import SystemModel

/// A model as its files describe it, before `ServerFactsReader` adds the servers' own reports.
struct ModelDraft {
    let model: SystemModel
    let directory: ModelDirectory
    let structure: ServerFactsReader.Structure
    /// The configuration that the servers have in common.
    let conf: RedisConfReader
    /// The configuration that the files give a server, by its number.
    let confOfServer: (Int) -> RedisConfReader
    let notes: Notes
}
