using VaultGrid.Cli.Files;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>The administrators of a recovery: those in the room with their keys, the others by the pieces that they sent.</summary>
internal sealed class PieceInputs : OptionGroup
{
    private const int MaxPieceFile = 8 << 20;

    private readonly Option<string[]> _keys = Inputs.Repeated(
        "--admin-key FILE",
        "An administrator's private key or recovery key, as a file or a PKCS#11 URI; once for each"
    );
    private readonly Option<string[]> _passphrases = Inputs.Repeated(
        "--admin-passphrase-file FILE",
        "File with the passphrase: one for all keys, or one for each in their order (else asked for)"
    );
    private readonly Option<string[]> _pieces = Inputs.Repeated(
        "--piece FILE",
        "What an absent administrator wrote with 'key recover piece'; once for each"
    );
    private readonly Option<string?> _recipient = Inputs.Optional(
        "--recipient-key FILE",
        "Your private key that those pieces are sealed to"
    );
    private readonly Option<string?> _recipientPassphrase = Inputs.Optional(
        "--recipient-passphrase-file FILE",
        "File with that key's passphrase (else asked for)"
    );

    /// <summary>Ends the command for wrong usage, before anybody types a passphrase.</summary>
    public void Check(Invocation run)
    {
        var (keys, passphrases) = (run.Get(_keys).Length, run.Get(_passphrases).Length);
        if (keys + run.Get(_pieces).Length == 0)
            throw CommandEndedException.Usage(
                "a quorum of the key's administrators opens its backups, and none is given",
                "give --admin-key for each who is here, and --piece for each who has run 'vaultgrid key recover piece'"
            );
        if (passphrases > 1 && passphrases != keys)
            throw CommandEndedException.Usage(
                $"{passphrases} passphrase files are given for {keys} keys",
                "give --admin-passphrase-file once for all keys, or once for each --admin-key, in the same order"
            );
        if (run.Get(_pieces).Length > 0)
            _ = run.Need(_recipient, "pieces open with the private key that they were sealed to");
    }

    /// <summary>Opens all pieces. Whoever brings none is only warned of: the others may be a quorum.</summary>
    public void AddTo(OpenedPieces pieces, Invocation run)
    {
        var (passphrases, seen) = (run.Get(_passphrases), new HashSet<Hash256>());
        foreach (var (place, path) in run.Get(_keys).Index())
        {
            using var key = OwnKey.Open(run, path, passphrases is [var only] ? only : passphrases.ElementAtOrDefault(place));
            var name = key.Token is null ? path : $"the token's key {key.Public.Hash}";
            Warn(run, seen.Add(key.Public.Hash) ? pieces.Add(key, name).Refusal?.Detail : $"{name} is the same key as one before it");
        }

        if (run.Get(_pieces) is not [_, ..] files)
            return;
        using var recipient = OwnKey.Open(run, run.Get(_recipient)!, run.Get(_recipientPassphrase));
        foreach (var file in files)
        {
            var isRead = HandedPieces.Parse(InputFile.Bytes(file, MaxPieceFile)).Is(out var handed, out var refusal);
            Warn(run, isRead ? pieces.Add(handed!, recipient, file).Refusal?.Detail : $"{file}: {refusal!.Detail}");
        }
    }

    private static void Warn(Invocation run, string? fault)
    {
        if (fault is not null)
            run.Screen.Progress($"warning: {fault}");
    }
}
