using Mono.Cecil;
using Mono.Cecil.Cil;
using PlanetarySurvival.Weaver;

if (args is not [var path, var referenceList, var mode, var severity and ("error" or "warning" or "none"), .. var trusted])
{
    Console.Error.WriteLine("Usage: PlanetarySurvival.Weaver ASSEMBLY REFERENCE_LIST true|auto error|warning|none [TRUSTED...]");
    return 2;
}

using var references = new References(File.ReadAllLines(referenceList));
using var module = ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = references, InMemory = true });
var used = module.GetTypeReferences().Where(type => type.Namespace == Guards.Library).Select(type => type.Name).ToHashSet();
if (mode == "auto" && !used.Overlaps(["GameContext", "GameBuilder"]))
    return 0;

// From memory, because the file is written again.
var symbols = Path.ChangeExtension(path, ".pdb");
var entries = module.GetDebugHeader().Entries.Select(entry => entry.Directory.Type).ToArray();
if (entries.Contains(ImageDebugType.EmbeddedPortablePdb))
    module.ReadSymbols(new EmbeddedPortablePdbReaderProvider().GetSymbolReader(module, path));
else if (entries.Contains(ImageDebugType.CodeView))
    module.ReadSymbols(new DefaultSymbolReaderProvider().GetSymbolReader(module, new MemoryStream(File.ReadAllBytes(symbols))));

var libraries = new LibraryCalls(module, trusted);
var reached = new HandlerReach(module).Methods(isLibrary: mode == "true").ToList();
if (severity != "none")
{
    var findings = new UnboundedCode(libraries).In(reached).Distinct().ToList();
    foreach (var finding in findings)
        Console.WriteLine($"{finding.Place}: {severity} {finding.Code}: {finding.Text}");
    if (severity == "error" && findings.Count > 0)
        return 1;
}

var guards = new Guards(module, libraries);
var reported = reached.ToHashSet();
foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody).ToList())
    guards.AddTo(method, reported.Contains(method));
module.Write(path, new WriterParameters { WriteSymbols = module.HasSymbols });
return 0;
