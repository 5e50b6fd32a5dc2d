using VaultGrid.Client;

namespace VaultGrid.Cli.Hsm;

/// <summary>What people are told of a ceremony that binds a key's holders.</summary>
internal static class BindingText
{
    public static string Cause(BindingStatus binding) =>
        binding switch
        {
            { CanEnd: false, Lost.Count: > 0 } => $"bound by a ceremony that can't end, since it has lost {Nodes(binding.Lost)}",
            { CanEnd: false } => "bound by a ceremony that can't end",
            { Silent.Count: > 0 } => $"bound by a ceremony that can't end without {Nodes(binding.Silent)}",
            _ => "bound by a ceremony that has not ended",
        };

    public static string WayOut(BindingStatus binding) =>
        binding switch
        {
            { CanEnd: false, Lost.Count: > 0 } => "restore the key: 'vaultgrid node replace' does that, or 'vaultgrid key restore'",
            { CanEnd: false } => "restore the key with 'vaultgrid key restore'",
            { Silent.Count: > 0 } => $"start {Nodes(binding.Silent)}, or replace it with 'vaultgrid node replace' and a new folder",
            _ => WhoHoldsUp(binding.Ceremony),
        };

    public static string WhoHoldsUp(Hash256 ceremony) =>
        $"'vaultgrid hsm ceremony {ceremony}' shows who holds it up: if that lasts beyond its deadline, replace that node";

    private static string Nodes(IEnumerable<NodeId> nodes) => $"node {string.Join(", ", nodes)}";
}
