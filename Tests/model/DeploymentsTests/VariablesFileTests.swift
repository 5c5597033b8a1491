import Testing

@testable import Deployments

/// Which `.tfvars` files apply to which root modules.
struct VariablesFileTests {
  private static let stack = """
    variable "size" { default = 1 }
    resource "t" "r" { size = var.size }
    """

  /// The scope and the size of each resource.
  private func sizes(stacks: [String], _ texts: [String: String], given: [String] = []) -> [String]
  {
    var texts = texts
    for folder in stacks { texts[FileTree.resolve("main.tf", in: folder)] = Self.stack }
    return CloudFiles(texts, files: given).inventory.resources.map {
      "\($0.scope) \($0.attributes["size"].text ?? "?")"
    }
  }

  @Test(arguments: [
    (["a", "b"], "a/prod.tfvars", ["a/prod.tfvars 2", "b 1"]),
    (["a", "b"], "a/env/prod.tfvars", ["a/env/prod.tfvars 2", "b 1"]),
    (["a", "b"], "vars/prod/b.tfvars", ["a 1", "vars/prod/b.tfvars 2"]),
    (["a", "b"], "vars/b-prod.tfvars", ["a 1", "vars/b-prod.tfvars 2"]),
    (["a"], "vars/prod.tfvars", ["vars/prod.tfvars 2"]),
    (["a"], "a/staging.tfvars", ["a ?", "a/staging.tfvars 2"]),
    (["dev"], "dev/sizes.tfvars", ["dev/sizes.tfvars 2"]),
    (["", "b"], "prod.tfvars", ["prod.tfvars 2", "b ?"]),
    (["b", "prod"], "vars/prod.tfvars", ["b ?", "vars/prod.tfvars 2"]),
    (["dev/a", "prod/a"], "vars/a.prod.tfvars", ["dev/a 1", "vars/a.prod.tfvars 2"]),
    // The stack or the environment is not clear.
    (["a", "b"], "vars/prod.tfvars", ["a ?", "b ?"]),
    (["x/a", "y/a"], "vars/prod/a.tfvars", ["x/a ?", "y/a ?"]),
    (["a"], "a/large.tfvars", ["a ?"]),
  ])
  func `a file is applied only if its stack and environment are clear`(
    stacks: [String], path: String, expected: [String]
  ) {
    #expect(sizes(stacks: stacks, [path: "size = 2"]) == expected)
  }

  @Test(arguments: [#"variable "zone" {}"#, #"resource "other" "r" { count = 0 }"#])
  func `a configuration file beside a variables file does not hide it`(text: String) {
    let texts = ["vars/base.tf": text, "vars/prod/a.tfvars": "size = 2"]
    #expect(sizes(stacks: ["a", "b"], texts) == ["vars/prod/a.tfvars 2", "b 1"])
    let unclear = ["vars/base.tf": text, "vars/prod.tfvars": "size = 2"]
    #expect(sizes(stacks: ["a", "b"], unclear) == ["a ?", "b ?"])
  }

  @Test func `each environment is a deployment`() {
    let texts = [
      "dev.tfvars": "size = 2", "prod-eu.tfvars": "size = 3", "prod-us.tfvars": "size = 4",
    ]
    #expect(sizes(stacks: [""], texts) == ["prod-eu.tfvars 3", "prod-us.tfvars 4", "dev.tfvars 2"])
  }

  @Test func `a file that might apply overrides an automatic file`() {
    var texts = ["terraform.tfvars": "size = 2", "large.tfvars": "size = 3"]
    #expect(sizes(stacks: [""], texts) == [". ?"])
    texts["large.tfvars"] = "size = 2"
    #expect(sizes(stacks: [""], texts) == [". 2"])
  }

  @Test func `a common file makes the variables of a deployment unknown, and is listed`() {
    let files = CloudFiles([
      "main.tf": Self.stack + "\nvariable \"zone\" {}", "prod.tfvars": "zone = 1",
      "common.tfvars": "size = 2",
    ])
    #expect(files.names == ["t.r"] && files["t.r", "size"] == "?")
    #expect(files.inventory.skipped.map(\.label) == ["prod.tfvars: size", "common.tfvars"])
  }

  @Test func `a named file replaces the other files of its own stack only`() {
    let texts = [
      "a/main.tf": "variable \"n\" {}\nresource \"t\" \"r\" { size = var.n }",
      "a/prod.tfvars": "n = 2", "a/dev.tfvars": "n = 3", "b/prod.tfvars": "size = 4",
    ]
    #expect(sizes(stacks: ["b"], texts, given: ["a/dev.tfvars"]) == ["a 3", "b/prod.tfvars 4"])
  }

  @Test func `a file can create resources`() {
    let files = CloudFiles([
      "main.tf": "variable \"all\" { default = {} }\nresource \"t\" \"r\" { for_each = var.all }",
      "prod.tfvars": "all = { a = 1, b = 2 }",
    ])
    #expect(files.names == [#"t.r["a"]"#, #"t.r["b"]"#])
  }

  @Test func `a required variable is not taken from another environment`() {
    let files = CloudFiles([
      "main.tf": "variable \"n\" {}\nresource \"t\" \"r\" { size = var.n }", "dev.tfvars": "n = 2",
    ])
    #expect(files.inventory.resources.map { $0.attributes["size"].text } == [nil, "2"])
  }

  @Test func `a Terragrunt unit reads the file of its environment`() {
    let unit = #"terraform { source = "../../../m" }"#
    let texts = [
      "env/prod/db/terragrunt.hcl": unit, "env/dev/db/terragrunt.hcl": unit,
      "env/prod.tfvars": "size = 2", "env/dev.tfvars": "size = 3",
    ]
    #expect(sizes(stacks: ["m"], texts) == ["env/dev 3", "env/prod 2"])
  }

  @Test func `a file of the same environment might override a Terragrunt input`() {
    let unit = "terraform { source = \"../../m\" }\ninputs = { size = 3 }"
    let texts = [
      "prod/db/terragrunt.hcl": unit, "staging/db/terragrunt.hcl": unit, "prod.tfvars": "size = 2",
    ]
    #expect(sizes(stacks: ["m"], texts) == ["prod ?", "staging 3"])
  }

  @Test(arguments: [
    ("envs/dev3/a.tf", DeploymentPurpose.development), ("envs/qa2/a.tf", .staging),
    ("envs/prod01/a.tf", .production), ("envs/training/a.tf", .development),
    ("vars/test.tfvars", .development), ("vars/perf2.tfvars", .development),
    ("envs/europe/a.tf", .unspecified), ("jobs/training/a.tf", .unspecified),
    ("envs/model-training/a.tf", .unspecified), ("stage1/a.tf", .unspecified),
  ])
  func `a path gives the environment`(path: String, expected: DeploymentPurpose) {
    let tree = FileTree([path: "", "envs/prod/a.tf": "", "vars/production.tfvars": ""])
    #expect(tree.environment(of: path) == expected)
  }
}
