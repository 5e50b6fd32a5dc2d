using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Effects;

/// <summary>What signing a personal message (EIP-191) means. Texts and sign-ins move nothing; other bytes may stand for anything.</summary>
public static class PersonalMessageReading
{
    /// <summary>Reads a message for the account that signs it.</summary>
    /// <param name="message">The message, without the prefix that is signed before it.</param>
    /// <param name="path">The account's path.</param>
    public static SigningReading Of(ReadOnlySpan<byte> message, DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(path);
        var warnings = new List<string>();
        var effect = Read(message, warnings);
        return new SigningReading
        {
            Parts = [new SigningPart(path, PersonalMessage.Digest(message))],
            Effects = [effect],
            Warnings = [.. warnings],
        };
    }

    private static Effect Read(ReadOnlySpan<byte> message, List<string> warnings)
    {
        var text = Encoding.UTF8.GetString(message);
        if (SignInMessage.Parse(text).Is(out var signIn, out var fault))
        {
            warnings.AddRange(Warnings(signIn));
            return SignsIn(signIn);
        }

        // A lenient site may accept it, and rules on domains must not be passed by a misplaced blank.
        if (MessageText.ResemblesSignIn(text))
        {
            warnings.Add($"it only looks like a sign-in, and a site may still accept it: {MessageText.Escape(fault.Detail)}");
            return Unread($"signs a text that resembles a sign-in: {MessageText.Show(message)}");
        }

        if (MessageText.HexWarning(text) is { } hex)
            warnings.Add(hex);

        // A Safe takes a signed message of 32 bytes for the approval of the transaction with that hash, even if the hash is a text.
        if (message.Length == Hash256.Length)
        {
            warnings.Insert(0, "a message of 32 bytes can approve a transaction that nobody sees");
            var words = MessageText.IsMostlyText(message) ? $". They read: {MessageText.Show(message)}" : "";
            const string Risk = "which could be the hash of a Safe's transaction or of anything else";
            return Unread($"signs the 32 bytes {Hex.Encode(message)}, {Risk}{words}");
        }

        if (MessageText.IsText(message))
            return Says(text);

        warnings.Add("the message is no plain text: a program may read more in it than a person does");
        return Unread(
            $"signs {message.Length} bytes that are no plain text, with Keccak-256 {Hex.Encode(Keccak256.Hash(message))}: "
                + MessageText.Show(message)
        );
    }

    private static Effect Says(string text) =>
        new()
        {
            Kind = EffectKind.Message,
            Chain = "",
            Text = $"says as the owner of the account: {MessageText.Escape(text)}",
        };

    private static Effect Unread(string text) =>
        new()
        {
            Kind = EffectKind.Call,
            Chain = EffectList.NameOf(null),
            Text = text,
        };

    private static Effect SignsIn(SignInMessage message)
    {
        var from = message.NotBefore is { } start ? $", from {UtcTime.Format(start)}" : "";
        var until = message.Expires is { } end ? $", until {UtcTime.Format(end)}" : "";
        var says = message.Statement is { } statement ? $", and says: {statement}" : "";
        return new Effect
        {
            Kind = EffectKind.Message,
            Chain = EffectList.NameOf(message.ChainId),
            Text = $"signs in to {message.Origin} as {message.Address}{from}{until}{says}",
            Beneficiary = BeneficiaryOf(message.CanonicalDomain),
            Source = message.Address.ToString(),
        };
    }

    // A host may be called "self" or be spelled like an address. With the final dot of DNS it is the same host, and neither of those.
    private static string BeneficiaryOf(string domain) =>
        domain == "localhost" || domain.AsSpan().ContainsAny('.', ':') ? domain : $"{domain}.";

    private static IEnumerable<string> Warnings(SignInMessage signIn)
    {
        if (signIn.Expires is null)
            yield return "the sign-in has no end: whoever has the signature can use it as long as the site allows";
        if (!signIn.IsForItsDomain)
            yield return $"{signIn.Domain} asks, but the signature is for {signIn.Uri.OriginalString}: one site may be posing as the other";
        if (signIn.Resources.Count > 0)
            yield return $"agrees to more than signing in: {string.Join(", ", signIn.Resources)}";
    }
}
