using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Who holds the shares of a version, with the devices that took the place of lost ones since: what holders' enclaves compare a ceremony's
/// plan with.
/// </summary>
internal static class FreshDevices
{
    /// <summary>The holders in order of their shares.</summary>
    /// <param name="version">The version.</param>
    /// <param name="replacements">The requests that gave its holders fresh devices, the oldest first.</param>
    public static IReadOnlyList<KeyHolder> HoldersOf(KeyVersion version, IEnumerable<ReadOnlyMemory<byte>> replacements)
    {
        List<KeyHolder> holders = [.. version.Holders];
        foreach (var request in replacements)
            TryReplace(holders, request.Span);
        return holders;
    }

    /// <summary>Those replacements that a version doesn't know: it was made with the old device, or came while it was replaced.</summary>
    /// <param name="version">The version.</param>
    /// <param name="replacements">All that are known, the oldest first.</param>
    public static ImmutableArray<PerformOnShares> StillNeeded(KeyVersion version, IEnumerable<PerformOnShares> replacements)
    {
        List<KeyHolder> holders = [.. version.Holders];
        var needed = ImmutableArray.CreateBuilder<PerformOnShares>();
        foreach (var command in replacements)
        {
            if (TryReplace(holders, command.Request.Span))
                needed.Add(command);
        }

        return needed.ToImmutable();
    }

    private static bool TryReplace(List<KeyHolder> holders, ReadOnlySpan<byte> bytes)
    {
        if (!RequestDocument.Parse(bytes).Is(out var document, out _) || document.Request is not RepairShareRequest request)
            return false;
        var place = holders.IndexOf(new KeyHolder(request.Node, request.Replaces));
        if (place < 0)
            return false;
        holders[place] = new KeyHolder(request.Node, request.Device);
        return true;
    }
}
