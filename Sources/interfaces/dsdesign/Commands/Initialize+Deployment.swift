import DSDesignKit
import Deployments
import Diagnostics
import SystemIO

extension Initialize {
  /// Returns a spec for one of the environments in the deployment files that `--from` names. Prints
  /// what the spec leaves out.
  func deploymentSpec() throws(DiagnosticError) -> String {
    let model = try Session().model(
      of: from, variables: try variables.parsed(),
      excluding: try ProjectConfiguration.nearest(to: from[0]).exclude,
      options: ScanOptions(keepsOneEnvironment: true))
    for caveat in model.caveats { Terminal.printError(Terminal.sanitized(caveat) + "\n") }
    return model.starter
  }
}
