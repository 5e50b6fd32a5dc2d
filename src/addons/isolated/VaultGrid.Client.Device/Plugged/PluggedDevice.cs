namespace VaultGrid.Client.Device;

/// <summary>An account that a device's user lets a PC see and ask signatures of.</summary>
/// <param name="Name">Its name on the PC.</param>
/// <param name="Key">The key.</param>
/// <param name="Path">The account's path.</param>
/// <param name="PublicKey">The public key at that path.</param>
public sealed record PluggedAccount(KeyId Name, RemoteKey Key, DerivationPath Path, PublicKey PublicKey);

/// <summary>
/// Answers the PC that a device is plugged into. The PC isn't trusted: it learns these accounts alone, and gets only signatures that the
/// user has confirmed. One question at a time.
/// </summary>
/// <param name="device">The device.</param>
/// <param name="accounts">At most <see cref="AccountLimit"/>.</param>
/// <param name="confirm">Shows an instruction to the user, and tells whether they approve.</param>
public sealed class PluggedDevice(UserDevice device, IReadOnlyList<PluggedAccount> accounts, Func<Instruction, Task<bool>> confirm)
{
    /// <summary>The most accounts that a PC is shown.</summary>
    public const int AccountLimit = PluggedMessages.AccountLimit;

    /// <summary>For the PC: the device's accounts as keys, each with the one path <c>m</c>. Their signatures are verified.</summary>
    /// <param name="ask">Carries a question to <see cref="AnswerAsync"/>, and its answer back.</param>
    public static KeyDirectory KeysOver(Func<ReadOnlyMemory<byte>, CancellationToken, Task<Outcome<ReadOnlyMemory<byte>>>> ask) =>
        new(null, new PluggedKeySource(ask));

    /// <summary>Answers any bytes, with a refusal if they are no question.</summary>
    public async Task<byte[]> AnswerAsync(ReadOnlyMemory<byte> question, CancellationToken cancellationToken)
    {
        if (PublicBytes.Equal(question.Span, PluggedMessages.AskAccounts.Span))
            return PluggedMessages.Answer(PluggedMessages.Write([.. accounts.Select(each => new ShownAccount(each.Name, each.PublicKey))]));
        return PluggedMessages.Answer(
            PluggedMessages.ReadSigning(question.Span).Is(out var signing, out var refusal)
                ? await SignAsync(signing, cancellationToken)
                : refusal
        );
    }

    private async Task<Outcome<byte[]>> SignAsync(PluggedSigning asked, CancellationToken cancellationToken)
    {
        if (accounts.FirstOrDefault(each => each.PublicKey.Equals(asked.Key)) is not { } account)
            return new Refusal(RefusalCode.KeyUnknown, "the device that is plugged in doesn't offer this account");
        var subject = new Signable(asked.Algorithm, account.Path, asked.Content);
        if (subject.Explain().Refusal is { } unread)
            return unread;

        // An instruction names its key by name alone, and another key may have taken that.
        if (!(await device.ConfirmAsync(account.Key, cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var proposed = await device.ProposeAsync(new UserCommand.Sign(key.View.Name, subject), key.Nodes, cancellationToken);
        if (!proposed.Is(out var proposal, out refusal))
            return refusal;
        if (!await confirm(proposal.Instruction))
            return new Refusal(RefusalCode.RequestRejected, "the device's user has not approved it");
        return (await device.SignAsync(device.Approve(proposal), cancellationToken)).Then<byte[]>(signed => signed.Parts[0].Signature);
    }
}
