using System.Security.Cryptography;

namespace VaultGrid.Platform;

/// <summary>A platform's directory: settings, key, the cards of its nodes, users and accounts.</summary>
public sealed class PlatformHome : IDisposable
{
    private const int NodeLimit = 64;

    private readonly Database _database;

    private PlatformHome(string directory, PlatformSettings settings, PublicIdentity identity, TimeProvider? time)
    {
        (Settings, Time, Card) = (settings, time ?? TimeProvider.System, new PlatformCard(settings.Name, identity, settings.Address));
        _database = new Database(Path.Combine(directory, "accounts.db"));
        (Ledger, Users) = (new Ledger(_database, settings, Time), new UserRegister(_database, identity, Time));
        Nodes = new CardFolder<NodeCard>(Path.Combine(directory, "nodes"), NodeLimit);
        Marks = new NodeMarks(Path.Combine(directory, "marks"));
        if (!File.Exists(CardIn(directory)) || File.ReadAllText(CardIn(directory)) != Card.ToText())
            OwnFiles.Write(CardIn(directory), Card.ToText());
    }

    public PlatformSettings Settings { get; }

    public PlatformCard Card { get; }

    public CardFolder<NodeCard> Nodes { get; }

    public Ledger Ledger { get; }

    internal UserRegister Users { get; }

    internal NodeMarks Marks { get; }

    internal TimeProvider Time { get; }

    public static Outcome<PlatformHome> Create(
        string directory,
        PlatformSettings settings,
        PublicIdentity identity,
        TimeProvider? time = null
    )
    {
        if (Obstacle(directory, settings) is { } refusal)
            return refusal;
        OwnFiles.Write(SettingsIn(directory), settings.ToJson());
        return new PlatformHome(directory, settings, identity, time);
    }

    public static Outcome<PlatformHome> Open(string directory, TimeProvider? time = null) =>
        File.Exists(CardIn(directory))
            ? PlatformSettings
                .Load(SettingsIn(directory))
                .Then(settings =>
                    OwnFiles
                        .ReadCard<PlatformCard>(CardIn(directory))
                        .Then<PlatformHome>(card => new PlatformHome(directory, settings, card.Identity, time))
                )
            : new Refusal(
                RefusalCode.InputMalformed,
                $"there is no platform in {directory}: make one with 'vaultgrid-relay platform init'"
            );

    /// <summary>Signs an invitation for one device of a user, who is made where there is none.</summary>
    public Outcome<Invitation> Invite(SecretIdentity identity, string user, TimeSpan life) =>
        Wired
            .CheckName(user)
            .Then<Invitation>(_ =>
            {
                Users.Add(user);
                var expires = DateTimeOffset.FromUnixTimeSeconds((Time.GetUtcNow() + life).ToUnixTimeSeconds());
                var invitation = new Invitation(Card, user, expires, new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length)), []);
                return invitation with { Signature = identity.Sign(invitation.Statement) };
            });

    public void Dispose() => _database.Dispose();

    internal static string CardIn(string directory) => Path.Combine(directory, "platform.card");

    /// <summary>Why no platform can be made there; null where it can.</summary>
    internal static Refusal? Obstacle(string directory, PlatformSettings settings) =>
        Directory.Exists(directory) && Directory.EnumerateFiles(directory, "*.card").Any()
            ? new Refusal(RefusalCode.StateConflict, $"{directory} is in use: name a new directory")
            : settings.Checked().Refusal;

    private static string SettingsIn(string directory) => Path.Combine(directory, "platform.json");
}
