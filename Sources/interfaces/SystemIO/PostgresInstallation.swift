import Diagnostics

/// Finds the programs of an installed PostgreSQL.
package enum PostgresInstallation {
  /// The folders that have an installation for each version, and the start of its name.
  private static let versioned = [
    ("/usr/lib/postgresql", ""), ("/usr", "pgsql-"), ("/usr/libexec", "postgresql"),
    ("/opt/homebrew/opt", "postgresql"),
    ("/usr/local/opt", "postgresql"), ("/Applications/Postgres.app/Contents/Versions", ""),
  ]

  /// The folder of `initdb` and `postgres`.
  ///
  /// - Parameter chosen: That folder, its parent or one of the programs. By default, it is the first on `PATH`, or
  ///   else the newest in the places that package managers use.
  package static func programs(chosen: String?) throws(DiagnosticError) -> String {
    if let chosen {
      guard
        let folder = [chosen, Files.folder(of: chosen)].lazy.filter({ _ in Files.exists(chosen) })
          .compactMap(programs(in:)).first
      else {
        throw DiagnosticError(
          "it has no `initdb` and `postgres`", file: chosen,
          help: "give the `bin` folder of a PostgreSQL server")
      }
      return folder
    }
    let path = (Terminal.environment("PATH") ?? "").split(separator: ":").map(String.init).filter {
      $0.hasPrefix("/")
    }
    let installed = versioned.flatMap { parent, prefix in
      let names = ((try? Files.names(in: parent)) ?? []).filter { $0.hasPrefix(prefix) }
      return names.sorted { ($0.count, $0) > ($1.count, $1) }.map { "\(parent)/\($0)" }
    }
    guard
      let folder = (path + installed + ["/usr/local/pgsql"]).lazy.compactMap(programs(in:)).first
    else {
      throw DiagnosticError(
        "this command needs the programs of a PostgreSQL server, version 14 or later", file: "test",
        help:
          "install them with `apt install postgresql`, `dnf install postgresql-server postgresql-contrib` or `brew install postgresql@17`, or give their folder with --postgres"
      )
    }
    return folder
  }

  private static func programs(in folder: String) -> String? {
    [folder, folder + "/bin"].lazy.compactMap {
      Repository.resolved($0 + "/initdb").map(Files.folder(of:))
    }.first { Files.exists($0 + "/postgres") }
  }
}
