using System.Text;
using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class FormatTests
{
    private static readonly PublicIdentity Somebody = Party(1).Public;
    private static readonly DateTimeOffset When = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
    private static readonly DeviceSet Devices = new DeviceSet(1, []).With(new DeviceCard("laptop", Somebody));
    private static readonly NodeCard Alps = new("alps", Somebody, new LamportPublicKey(default, 8), Somebody, true);

    internal static UserCommand[] Commands =>
        [
            new UserCommand.ListKeys(),
            new UserCommand.Derive("k", FirstAccount),
            new UserCommand.ShowRules("k"),
            new UserCommand.Sign("k", Payment(0)),
            new UserCommand.Sign("k", Sighash(1)),
            new UserCommand.CreateKey("k"),
            new UserCommand.GenerateKey("s", SigningAlgorithm.Taproot, 2, [Somebody]),
            new UserCommand.DestroyKey("s"),
            new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer with 1 of mine")),
            new UserCommand.ChangeDevices(Devices),
        ];

    [Fact]
    public void Messages_keep_their_bytes_and_no_damage_to_them_throws()
    {
        var (random, all) = (Seeded.New(out var seed), new List<byte>());
        var (target, envelope) = (new Target(Somebody.Id, Somebody.Id, 3), new Envelope(new(1, 2), Somebody, new byte[32], [1, 2]));
        var delivery = new Delivery(
            default,
            [new(new(1, 2), [3], new Meter(1, 2, true))],
            1,
            new NonceBatch(1, default, When, new byte[32], new byte[64], [1])
        );

        Check([
            .. Commands.Select(command => new Order("laptop", Workbench.Approved(new Instruction([target], When, command), Party(1)), [7])),
        ]);
        Check<PlatformCall>(
            new PlatformCall.Enrol(
                new Invitation(new PlatformCard("north", Somebody, "localhost:7450"), "customer", When, default, new byte[64])
            ),
            new PlatformCall.ListNodes(),
            new PlatformCall.TakeNonce(default),
            new PlatformCall.GetBatch(default, 1),
            new PlatformCall.Submit(default, envelope),
            new PlatformCall.Collect(default, default),
            new PlatformCall.Admit(default, true),
            new PlatformCall.Record("eip155:1", [1]),
            new PlatformCall.GetStatement(When),
            new PlatformCall.Deliver(delivery, "ill"),
            new PlatformCall.Fetch()
        );
        Check<Card>(Alps);
        Check(new Several<Parcel>([new(default, true, [envelope])]));
        Check(new CycleResult("ill", 7, [delivery]));
        Check(new AccountView(target, Devices, [new KeyView("k", default, SigningAlgorithm.Taproot, [Somebody.Id], [1])]));
        Check(new UsageStatement("customer", "USD", -1.5m, [new DayOfUse(When, new Usage(1, 2, 3, 4, 5, 6), 0.25m)]));
        Check(new Reply(new Refusal(RefusalCode.KeyUnknown, "no")));
        Check(new NodeStanding("alps", default, 1, 2, ""));
        Check(new ChainReceipt("0x01", "final", 7));
        Check(new CeremonyLetter(1, 2, 3, [4]));
        Check(new PartSignature([1], [2]));

        Assert.Equal(delivery.Answers[0].ToBytes().Length, delivery.Answers[0].Size);
        var digest = Hash256.Sha256([.. all]).ToString();
        Assert.True(digest == "0xe5ebcd20a6b8cc5688a942a5cc21e97edb9cb3ad05706667fcbbec9b4a12efb3", $"a format has changed: {digest}");

        all.Clear();
        var mark = NodeMark.Sign(Party(1), 7, 8);
        var entry = new AuditEntry
        {
            Node = LogFile.Author,
            Number = 2,
            Previous = default,
            Time = When,
            Step = 1,
            Action = "sign",
        };
        Check<PlatformCall>(new PlatformCall.Witness(mark));
        Check<UserCommand>(new UserCommand.ShowLog(2));
        Check(new Testimony(mark, When));
        Check(new LogPage([entry], 1, IsCut: true));
        Check(new CycleWork([new(default, true, [envelope])], [mark], TimeSpan.FromSeconds(-3)));
        Check(new CycleResult("", 7, []) { Health = new NodeHealth(mark, 1, When, TimeSpan.FromDays(-2), 2, 3, When, IsStart: true) });
        digest = Hash256.Sha256([.. all]).ToString();
        Assert.True(digest == "0x182bf1af789a5411e63c70d6e82df5be41a52b53e3c2efd3db015b962791471d", $"a format has changed: {digest}");

        void Check<T>(params T[] values)
            where T : IWired<T>
        {
            foreach (var bytes in values.Select(value => value.ToBytes()))
            {
                all.AddRange(bytes);
                Assert.Equal(bytes, Wired.Parse<T>(bytes).Value.ToBytes());
                for (var at = 0; at < bytes.Length; at++)
                {
                    foreach (
                        var damaged in (byte[][])
                            [bytes[..at], Flipped(bytes, at), [.. bytes[..at], (byte)random.Next(256), .. bytes[(at + 1)..]]]
                    )
                        if (Record.Exception(() => Wired.Parse<T>(damaged)) is { } thrown)
                            Assert.Fail($"{seed}: {Hex.Encode(damaged)}: {thrown}");
                }
            }
        }
    }

    [Fact]
    public void A_misspelt_setting_is_named_with_its_line()
    {
        var file = Path.GetTempFileName();
        File.WriteAllText(file, "{\n\"Prices\": { \"Requests\": 1 } }");
        var loaded = Platform.PlatformSettings.Load(file);
        File.Delete(file);

        Assert.Contains("line 2: 'Prices.Requests' is no setting", Refused(RefusalCode.InputMalformed, loaded), StringComparison.Ordinal);
    }

    [Fact]
    public void A_card_is_read_out_of_a_mail_and_a_pin_is_never_replaced()
    {
        var folder = Directory.CreateTempSubdirectory("vg-cards-");
        var (file, pins) = (Path.Combine(folder.FullName, "mail.txt"), new CardFolder<NodeCard>(folder.FullName, 2));
        File.WriteAllText(file, $"Here it is:\n{Alps.ToText()}Regards".ReplaceLineEndings("\r\n"), Encoding.Unicode);

        Assert.Equal(Alps, OwnFiles.ReadCard<NodeCard>(file).Then(pins.Add).Then(pins.Add).Value);
        Refused(RefusalCode.StateConflict, pins.Add(Alps with { Lamport = new LamportPublicKey(Somebody.Id, 8) }));
        Assert.Contains(
            "the node 'alps'",
            Refused(RefusalCode.InputMalformed, OwnFiles.ReadCard<PlatformCard>(file)),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "damaged",
            Refused(RefusalCode.InputMalformed, Card.FromText<Card>(Alps.ToText().Replace("AAAA", "AAAB", StringComparison.Ordinal))),
            StringComparison.Ordinal
        );
        Refused(RefusalCode.InputMalformed, Card.FromText<Card>((Alps with { Name = "../alps" }).ToText()));
        folder.Delete(recursive: true);
    }
}
