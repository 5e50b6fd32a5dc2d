using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Cli.Running;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Model;
using Request = VaultGrid.Model.Request;

namespace VaultGrid.Cli.Tests.Requests;

/// <summary>Silo, SDK and command line give one answer to "is this the document that the request names?"</summary>
public sealed class NamedDocumentTests : IDisposable
{
    private static readonly DateTimeOffset Now = RequestSamples.Expires;

    private static readonly Dictionary<string, Request> Samples = new(RequestSamples.All)
    {
        ["sign-batch"] = (SignRequest)RequestSamples.All["sign-digest"] with
        {
            Subject = new SigningSubject.Batch(SigningAlgorithm.EcdsaSecp256k1, default, 1),
        },
    };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private enum Verdict
    {
        Accepted,
        Refused,
        Unchecked,
    }

    public static TheoryData<string> Names => [.. Samples.Keys];

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Every_type_of_request_has_a_sample() =>
        Assert.Empty(
            typeof(Request)
                .Assembly.GetTypes()
                .Where(type => type.IsSubclassOf(typeof(Request)))
                .Except(Samples.Values.Select(sample => sample.GetType()))
        );

    [Theory, MemberData(nameof(Names))]
    public void All_agree_on_its_own_document_on_another_and_on_none(string name)
    {
        var (request, own) = SampleDocuments.For(Samples[name], variant: 1);

        AssertAll(Verdict.Accepted, request, own);
        if (own is [])
        {
            AssertNobodyTakes(request, [1]);
            return;
        }

        AssertAll(Verdict.Refused, request, SampleDocuments.For(Samples[name], variant: 2).Document);
        AssertAll(Verdict.Refused, request, []);
    }

    [Fact]
    public void Reformatted_document_is_told_from_another_one()
    {
        var (request, own) = SampleDocuments.For(Samples["change-policy"], variant: 1);
        byte[] saved = [.. own, (byte)'\n'];

        Assert.Equal(RefusalCode.PolicyMalformed, RequestSummary.Of(request, saved, KnownNames.Usual).Refusal?.Code);
        Assert.Equal(RefusalCode.PolicyMalformed, RequestFile.Of(RequestDocument.Of(request), saved).Refusal?.Code);
    }

    [Theory, InlineData("restore-share"), InlineData("restore-shared-key")]
    public void Command_line_does_not_call_a_backup_unchecked(string name)
    {
        var (request, own) = SampleDocuments.For(Samples[name], variant: 1);
        var shown = RequestText.Json(new RequestFile(RequestDocument.Of(request), own), Now);
        Assert.DoesNotContain("unchecked", shown.ToJsonString(), StringComparison.Ordinal);
    }

    // A silo may be older than a policy's format, so it leaves the reading to enclaves.
    [Fact]
    public void Named_policy_that_cannot_be_read_is_filed_but_not_shown()
    {
        var document = "{}"u8.ToArray();
        var request = (ChangePolicyRequest)Samples["change-policy"] with { NextPolicy = Hash256.Of("policy", document) };

        Assert.Null(SilosRefusal(request, document));
        Assert.Equal(RefusalCode.PolicyMalformed, RequestSummary.Of(request, document, KnownNames.Usual).Refusal?.Code);
        Assert.Equal(Verdict.Refused, AtCommandLine(request, document));
    }

    private static RefusalCode? SilosRefusal(Request request, byte[] document)
    {
        var asked = RequestDocument.Of(request);
        return RequestDecisions.File(asked, new SubmitRequest(asked.Utf8, document, "caller"), Now).Refusal?.Code;
    }

    private static Verdict InSdk(Request request, byte[]? document, IPackageReader? packages)
    {
        if (!RequestSummary.Of(request, document, KnownNames.Usual, packages).Is(out var lines, out var refusal))
            return refusal.Code == RefusalCode.RequestAction ? Verdict.Unchecked : Verdict.Refused;
        var warns = lines.Any(line => line.IsWarning && line.Value.Contains("is unchecked", StringComparison.Ordinal));
        return warns ? Verdict.Unchecked : Verdict.Accepted;
    }

    private void AssertAll(Verdict expected, Request request, byte[] document)
    {
        Assert.Equal(expected, AtCommandLine(request, document));

        // A request for a backup is never filed, whatever comes with it.
        RefusalCode? code = expected == Verdict.Refused ? RefusalCode.RequestMalformed : null;
        Assert.Equal(request is BackupKeyRequest ? RefusalCode.RequestAction : code, SilosRefusal(request, document));

        var needsReader = request is DealKeyRequest or RestoreKeyRequest or RestoreShareRequest or RestoreSharedKeyRequest;

        // Released programs ask for these summaries without the document.
        var isLeftOut = document is [] && (needsReader || request is ChangeRootRequest);
        Assert.Equal(needsReader || isLeftOut ? Verdict.Unchecked : expected, InSdk(request, document, packages: null));
        Assert.Equal(expected == Verdict.Refused && !isLeftOut, InSdk(request, document, PackageReader.Instance) == Verdict.Refused);
    }

    // Released scripts and programs pass a document with every request, so those that only read leave it aside.
    private void AssertNobodyTakes(Request request, byte[] unnamed)
    {
        Assert.NotNull(SilosRefusal(request, unnamed));
        Assert.Null(Read(request, unnamed).Document);
        Assert.Equal(InSdk(request, null, packages: null), InSdk(request, unnamed, packages: null));
    }

    private RequestFile Read(Request request, byte[] document)
    {
        var file = new RequestFile(RequestDocument.Of(request), document);
        var path = Path.Combine(_folder.FullName, "request.json");
        var documentPath = RequestFile.DocumentPath(path, request);
        File.WriteAllBytes(path, file.Request.Utf8.Span);
        File.WriteAllBytes(documentPath, file.DocumentFileBytes());
        return RequestFile.Read(path, documentPath);
    }

    private Verdict AtCommandLine(Request request, byte[] document)
    {
        try
        {
            Assert.Equal(document, Read(request, document).Document ?? []);
            return Verdict.Accepted;
        }
        catch (CommandEndedException ended) when (ended.Exit == ExitCode.Refused)
        {
            return Verdict.Refused;
        }
    }
}
