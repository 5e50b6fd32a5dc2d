using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Hsm;

/// <summary>
/// A shared key on the command line: its name, or the hash of its birth record where a name is not unique or not to be trusted to the grid.
/// </summary>
internal sealed class SharedKeyInput : OptionGroup
{
    public Argument<string> Key { get; } = Inputs.Argument("KEY", "Name of the key, or the key hash");

    public Option<string?> Scheme { get; } = SchemeOption.Option(required: false);

    /// <summary>The key as the grid tells of it.</summary>
    public async Task<SharedKeyStatus> ReadAsync(Invocation run)
    {
        var status = Hash256.TryParse(run.Get(Key), out var hash)
            ? await SharedKeyLookup.ReadAsync(run, new KeyReference.Shared(hash))
            : await FindAsync(run, run.Get(Key));
        if (SchemeOption.Read(run.Get(Scheme)) is { } kind && kind.Name() != status.Kind)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.InputUnsupported, $"'{status.KeyId}' is a key for {SchemeOption.NameOf(status.Kind)}")
            );
        return status;
    }

    /// <summary>The key as its holders sign it, and what uses it.</summary>
    public async Task<(VerifiedKey Key, SharedKeyCaller Caller)> VerifyAsync(Invocation run)
    {
        var (status, caller) = (await ReadAsync(run), run.SharedKeys);
        return (await caller.VerifyAsync(status.Key, run.Cancellation).OrEnd(), caller);
    }

    private static async Task<SharedKeyStatus> FindAsync(Invocation run, string text)
    {
        if (!KeyId.TryParse(text, out var name))
            throw CommandEndedException.Usage($"'{text}' is neither a key's name nor a hash");
        var named = new KeyReference.Named(name);
        var key = await SharedKeyLookup.AmongSitesAsync(run, named) ?? await AtHomeAsync(run, named);
        await SharedKeyLookup.VerifyNameAsync(run, named, key, KeyCustody.Shared);
        return key;
    }

    private static async Task<SharedKeyStatus> AtHomeAsync(Invocation run, KeyReference.Named named) =>
        await run.Grid.SharedKeys.InUseAsync(named, run.Cancellation).OrEnd() switch
        {
            [var one] => one,
            [] => throw CommandEndedException.Refused(new Refusal(RefusalCode.KeyUnknown, $"the grid has no shared key '{named}' in use")),
            _ => throw CommandEndedException.Usage(
                $"several keys have the name '{named}'",
                "name it by its key hash: 'vaultgrid key list'"
            ),
        };
}
