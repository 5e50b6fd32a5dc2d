using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// Reads ERC-7730 descriptors with the files that they include. The policy has to approve each file by its hash. A descriptor is another
/// party's text, so its <c>includes</c> leads only to files of its own tree, or to one that the user gave; nothing is fetched.
/// </summary>
/// <param name="given">The files that the user named.</param>
/// <param name="approved">The hashes that the policy lists.</param>
internal sealed class DescriptorFiles(IReadOnlyList<string> given, IReadOnlyCollection<Hash256> approved)
{
    private const int MaxIncludes = 8;

    // The public registry keeps the files that all owners share in ercs/, and each owner's in registry/OWNER/.
    private static readonly string[] SharedFolders = ["../../ercs/", "../ercs/"];

    private readonly HashSet<string> _included = [];

    /// <summary>The descriptors. A file that was given only because another includes it is none of its own.</summary>
    public List<ContractDescriptor> Read()
    {
        var parsed = given.Select(file => (File: file, Outcome: ContractDescriptor.Parse(Merged(file, depth: 0)))).ToList();
        parsed.RemoveAll(one => one.Outcome.Refusal is not null && _included.Contains(one.File));
        return parsed.ConvertAll(one => one.Outcome.OrEnd(one.File));
    }

    // Null where the name leaves the tree, by its steps or through a link.
    private static string? InTree(string file, string name)
    {
        var shared = Array.Find(SharedFolders, folder => name.StartsWith(folder, StringComparison.Ordinal)) ?? "";
        var path = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, shared));
        foreach (var step in name[shared.Length..].Split('/').Where(step => step != "."))
        {
            if (step is "" or ".." || step.AsSpan().ContainsAny(":\\\0"))
                return null;
            path = Path.Combine(path, step);
            if (new FileInfo(path).LinkTarget is not null)
                return null;
        }

        return path;
    }

    private static CommandEndedException Refused(RefusalCode code, string detail) =>
        CommandEndedException.Refused(new Refusal(code, detail));

    private byte[] Merged(string file, int depth)
    {
        var bytes = InputFile.Bytes(file);
        var hash = Hash256.Sha256(bytes);
        if (!approved.Contains(hash))
            throw Refused(RefusalCode.PolicyRules, $"the policy doesn't approve {file}: its rules need a line 'descriptor {hash}'");

        var utf8 = SavedText.ToUtf8(bytes);
        if (ContractDescriptor.IncludedBy(utf8).OrEnd(file) is not { Length: > 0 } name)
            return utf8;
        if (depth == MaxIncludes)
            throw Refused(RefusalCode.InputMalformed, $"{file}: its 'includes' lead in a circle, or through more than {MaxIncludes} files");

        var included = Locate(file, name);
        _included.UnionWith(given.Where(other => other != file && Path.GetFullPath(other) == Path.GetFullPath(included)));
        return ContractDescriptor.Merge(utf8, Merged(included, depth + 1)).OrEnd(file);
    }

    private string Locate(string file, string name)
    {
        var beside = InTree(file, name);
        if (File.Exists(beside))
            return beside;

        var fileName = name[(name.LastIndexOf('/') + 1)..];
        return given.Where(other => other != file && Path.GetFileName(other) == fileName).ToList() is [var only]
            ? only
            : throw CommandEndedException.Usage(
                $"{file} includes '{name}', which is {(beside is null ? "outside its folder" : "not there")}",
                "get that file, and give it under the same name with another --descriptor; nothing is fetched"
            );
    }
}
