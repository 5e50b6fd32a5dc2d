using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>A lie about each field of each message (Dkls/SPEC.md, "Signing"), with the check that must find it.</summary>
internal static class Lies
{
    // Round 1: link ‖ C ‖ z ‖ U ‖ b′ ‖ h′.
    private const int Commitment = 32;
    private const int Zero = 64;
    private const int Matrix = 96;
    private const int Folded = Matrix + (128 * 112);

    // Round 2: Q ‖ v ‖ μ.
    private const int V = 704 * 96;

    // Round 3: view ‖ salt ‖ R ‖ X ‖ γ1 ‖ γ2 ‖ ψ ‖ Γ1 ‖ Γ2.
    private const int Salt = 32;
    private static readonly (string Name, int At)[] Points = [("R", 64), ("X", 97), ("Γ1", 226), ("Γ2", 259)];
    private static readonly (string Name, int At)[] Offsets = [("γ1", 130), ("γ2", 162)];

    public const int Psi = 194;

    public static IReadOnlyDictionary<string, Lie> All { get; } =
        OfExtension().Concat(OfAnswer()).Concat(OfInputs()).Concat(OfLength()).ToDictionary(lie => $"round {lie.Round}: {lie.Name}");

    public static byte[] With(byte[] body, int at, ReadOnlySpan<byte> bytes) => [.. body[..at], .. bytes, .. body[(at + bytes.Length)..]];

    public static PublicScalar ScalarAt(PrimeGroup group, byte[] body, int at) => group.DecodeScalar(body.AsSpan(at, 32)).Value;

    public static Change Flip(Index at) => (_, body) => With(body, at.GetOffset(body.Length), [(byte)(body[at] ^ 1)]);

    public static Change PlusOne(int at) => (group, body) => With(body, at, (ScalarAt(group, body, at) + group.One).Bytes);

    // Neither order ends in a zero byte.
    public static Change Order(int at) =>
        (group, body) => With(body, at, [.. (-group.One).Bytes[..^1], (byte)((-group.One).Bytes[^1] + 1)]);

    private static Change PlusG(int at) =>
        (group, body) => With(body, at, (group.Decode(body.AsSpan(at, 33)).Value + group.Generator).Bytes);

    private static Change Both(Change first, Change second) => (group, body) => second(group, first(group, body));

    private static IEnumerable<Lie> OfExtension() =>
        [
            new(DklsRound.Extension, "another commitment", DklsCheck.Extension, Flip(Commitment)),
            new(DklsRound.Extension, "z is the order", DklsCheck.Form, Order(Zero)),
            new(DklsRound.Extension, "another z than it adds", DklsCheck.Key, PlusOne(Zero)),
            new(DklsRound.Extension, "another first column", DklsCheck.Extension, Flip(Matrix)),
            new(DklsRound.Extension, "another last column", DklsCheck.Extension, Flip(Folded - 1)),
            new(DklsRound.Extension, "another first bit of b′", DklsCheck.Extension, Flip(Folded)),
            new(DklsRound.Extension, "another last byte of b′", DklsCheck.Extension, Flip(^33)),
            new(DklsRound.Extension, "another first byte of h′", DklsCheck.Extension, Flip(^32)),
            new(DklsRound.Extension, "another last byte of h′", DklsCheck.Extension, Flip(^1)),
        ];

    private static IEnumerable<Lie> OfAnswer() =>
        [
            new(DklsRound.Answer, "another first Q", DklsCheck.Rows, PlusOne(0)),
            new(DklsRound.Answer, "another last Q", DklsCheck.Rows, PlusOne(V - 32)),
            new(DklsRound.Answer, "another v", DklsCheck.Rows, PlusOne(V)),
            new(DklsRound.Answer, "another first byte of μ", DklsCheck.Rows, Flip(^32)),
            new(DklsRound.Answer, "another last byte of μ", DklsCheck.Rows, Flip(^1)),
            new(DklsRound.Answer, "the first Q is the order", DklsCheck.Form, Order(0)),
            new(DklsRound.Answer, "the last Q is the order", DklsCheck.Form, Order(V - 32)),
            new(DklsRound.Answer, "v is the order", DklsCheck.Form, Order(V)),
        ];

    private static IEnumerable<Lie> OfInputs()
    {
        const byte Round = DklsRound.Inputs;
        yield return new(Round, "another salt", DklsCheck.Opening, Flip(Salt));
        yield return new(Round, "ψ is the order", DklsCheck.Form, Order(Psi));

        // With a γ that fits it, another input passes the input check.
        yield return new(Round, "another nonce with its γ", DklsCheck.Opening, Both(PlusG(Points[0].At), PlusOne(Offsets[0].At)));
        yield return new(Round, "another share with its γ", DklsCheck.Key, Both(PlusG(Points[1].At), PlusOne(Offsets[1].At)));
        foreach (var (name, at) in Offsets)
        {
            yield return new(Round, $"another {name}", DklsCheck.Input, PlusOne(at));
            yield return new(Round, $"{name} is the order", DklsCheck.Form, Order(at));
        }

        foreach (var (name, at) in Points)
        {
            yield return new(Round, $"another {name}", name == "R" ? DklsCheck.Opening : DklsCheck.Input, PlusG(at));
            yield return new(Round, $"{name} is the identity", DklsCheck.Form, (_, body) => With(body, at, new byte[33]));
        }

        // 7 is the x of no point on either curve.
        yield return new(Round, "R is no point", DklsCheck.Form, (_, body) => With(body, Points[0].At, [2, .. new byte[31], 7]));
    }

    private static IEnumerable<Lie> OfLength() =>
        new[] { DklsRound.Extension, DklsRound.Answer, DklsRound.Inputs }.SelectMany(round =>
            (Lie[])
                [
                    new(round, "cut", DklsCheck.Form, (_, body) => body[..^1]),
                    new(round, "extended", DklsCheck.Form, (_, body) => [.. body, 0]),
                ]
        );

    internal delegate byte[] Change(PrimeGroup group, byte[] body);

    internal sealed record Lie(byte Round, string Name, DklsCheck Check, Change Change);
}
