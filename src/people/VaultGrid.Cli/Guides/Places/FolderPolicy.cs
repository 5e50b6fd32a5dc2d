using System.Globalization;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Guides.Places;

/// <summary>An administrators' policy in the folder.</summary>
internal sealed record FolderPolicy(string Path, KeyPolicy Policy)
{
    /// <summary>All of them, whatever their files are called, from the first. A gap or a stranger ends the command.</summary>
    public static IReadOnlyList<FolderPolicy> In(SharedFolder folder)
    {
        var found = folder
            .Find("*.json")
            .Select(path => SharedFolder.Sound(path, _ => new FolderPolicy(path, AdminsInForce.Read(path))))
            .OfType<FolderPolicy>()
            .DistinctBy(each => each.Policy.Hash())
            .OrderBy(each => each.Policy.Number)
            .ToList();
        for (var place = 0; place < found.Count; place++)
        {
            if (found[place].Policy.Predecessor != (place == 0 ? null : found[place - 1].Policy.Hash()))
                throw CommandEndedException.Usage(
                    $"{found[place].Path} is administrators' policy {found[place].Policy.Number}, and doesn't follow the others in the folder",
                    "a node needs every policy since the first, and no other"
                );
        }

        return found;
    }

    public static void Write(SharedFolder folder, KeyPolicy policy) =>
        DurableFile.Write(
            folder[policy.Number == 1 ? "admins.json" : string.Create(CultureInfo.InvariantCulture, $"admins-{policy.Number}.json")],
            policy.ToUtf8()
        );
}
