using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>What signing a text with the key of a Bitcoin address means.</summary>
public static class BitcoinMessageReading
{
    /// <summary>The longest text, in UTF-16 units: people read all of it.</summary>
    public const int MostText = 10_000;

    /// <summary>The message of an address below an account.</summary>
    /// <param name="text">What is signed: a text as people type it.</param>
    /// <param name="account">The account.</param>
    /// <param name="path">The address's whole path, such as <c>m/84'/0'/0'/0/0</c>.</param>
    /// <returns>The message, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<BitcoinMessage> Message(string text, BitcoinAccount account, DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(account);
        ArgumentNullException.ThrowIfNull(path);
        if (account.Wallet is not null)
            return new Refusal(RefusalCode.InputUnsupported, "a wallet of several keys has no signed messages here");
        if (text.Length > MostText)
            return new Refusal(RefusalCode.InputTooLarge, $"a message has at most {MostText} characters");
        if (!MessageText.IsOrdinary(text))
            return new Refusal(RefusalCode.InputMalformed, "the message holds characters that nobody sees: only texts are signed");
        if (!path.StartsWith(account.Path) || account.PlaceOf(path) is not { } place || account.KeyAt(place) is not { } key)
            return new Refusal(
                RefusalCode.InputMalformed,
                $"{path} is no address of the account {account.Path}: those are {account.Path}/0/N"
            );
        return new BitcoinMessage(text, account.Type.AddressOf(key, account.Network));
    }

    /// <summary>Reads a message for the address that signs it.</summary>
    /// <param name="text">What is signed.</param>
    /// <param name="account">The account.</param>
    /// <param name="path">The address's whole path.</param>
    /// <param name="format">How it is signed.</param>
    /// <returns>
    /// A part and an effect; or a refusal as <see cref="Message"/> and <see cref="BitcoinMessage.SignatureHash"/> give them.
    /// </returns>
    public static Outcome<SigningReading> Of(string text, BitcoinAccount account, DerivationPath path, BitcoinMessageFormat format)
    {
        if (
            !Message(text, account, path).Is(out var message, out var refusal)
            || !message.SignatureHash(format).Is(out var digest, out refusal)
        )
            return refusal;
        return new SigningReading
        {
            Parts = [new SigningPart(path, digest, account.Type == BitcoinAccountType.P2tr ? TaprootTweak.Key : null)],
            Effects =
            [
                new Effect
                {
                    Kind = EffectKind.Message,
                    Chain = account.Chain,
                    Text = $"says as the owner of {message.Address}: {MessageText.Escape(text)}",
                },
            ],
            Warnings = [.. Warnings(text)],
        };
    }

    private static IEnumerable<string> Warnings(string text)
    {
        if (MessageText.ResemblesSignIn(text))
            yield return "the text looks like a sign-in: whoever has the signature may enter that site";
        if (MessageText.HexWarning(text) is { } hex)
            yield return hex;
    }
}
