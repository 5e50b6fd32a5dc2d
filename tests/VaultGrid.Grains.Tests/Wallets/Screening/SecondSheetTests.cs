using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What the SDK's screener does with the sheet that follows a cleared inquiry.</summary>
public sealed class SecondSheetTests
{
    [Theory, InlineData(false), InlineData(true)]
    public async Task Only_a_screener_that_judges_every_sheet_is_asked_again(bool judgesEverySheet)
    {
        ScreeningStatus[] waiting = [CaseOf(SheetKind.Inquiry)];
        var judged = new ConcurrentQueue<SheetKind>();
        using var identity = NewIdentity();
        using var stop = new CancellationTokenSource();
        var screener = new Screener(SiloWith(waiting), identity, new ClusterId(1), default) { JudgesEverySheet = judgesEverySheet };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => screener.RunAsync(JudgeAsync, OnVerdict, stop.Token));

        Assert.Contains(SheetKind.Inquiry, judged);
        Assert.Equal(judgesEverySheet, judged.Contains(SheetKind.Payment));

        Task<ScreeningAnswer> JudgeAsync(ScreeningItem item, CancellationToken _)
        {
            judged.Enqueue(item.Sheet.Kind);
            return Task.FromResult(ScreeningAnswer.Clear());
        }

        void OnVerdict(Refusal _)
        {
            var payment = CaseOf(SheetKind.Payment);
            if (Interlocked.Exchange(ref waiting[0], payment).Id == payment.Id)
                stop.Cancel();
        }
    }

    // It refuses each verdict, so that the test hears of it.
    private static IVaultGrid SiloWith(ScreeningStatus[] waiting)
    {
        var taken = Task.FromResult<Outcome<ScreeningStatus>>(new Refusal(RefusalCode.GridUnavailable, "a verdict came"));
        var listed = Task.FromResult<Outcome<Page<ScreeningStatus>>>(new Page<ScreeningStatus>(waiting, null));
        var wallet = Liar.Of(Liar.Of<IWallet>(null!, nameof(IWallet.AddVerdictAsync), taken), nameof(IWallet.ListScreeningsAsync), listed);
        return Liar.Of<IVaultGrid>(null!, $"get_{nameof(IVaultGrid.Wallet)}", wallet);
    }

    private static TlsIdentity NewIdentity()
    {
        var grid = new TestGrid(new DateTimeOffset(2029, 1, 1, 0, 0, 0, TimeSpan.Zero));
        var signer = grid.Leaf(grid.RelayCa, CertificateIdentity.Client("screen").Value);
        return TlsIdentity.FromPem(PemEncoding.WriteString("CERTIFICATE", signer.Der), signer.Key.ExportPkcs8PrivateKeyPem(), []).Value;
    }

    private static ScreeningStatus CaseOf(SheetKind kind)
    {
        var sheet = new ScreeningSheet
        {
            Kind = kind,
            Key = default,
            Paths = [],
            Uses = [],
            Lines = [],
        };
        return new()
        {
            Id = sheet.Hash(),
            State = ScreeningStates.Waiting,
            Screeners = ["screen"],
            Sheet = sheet.ToBytes(),
            Effects = [],
            Asked = default,
            Verdicts = [],
        };
    }
}
