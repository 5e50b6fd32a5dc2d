using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Tee;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Enclaves;

/// <summary>
/// The certificates, lists and documents that operators supply for the machines of this silo's enclaves (docs/security/tees.md,
/// "Collateral"). They are read at every attestation, so a renewed file counts at once.
/// </summary>
internal static partial class CollateralFolder
{
    /// <summary>An <see cref="AttestCall"/> with the folder's files; any other message as it is.</summary>
    public static async Task<EnclaveMessage> AddToAsync(
        EnclaveMessage message,
        string? folder,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        if (folder is not { Length: > 0 } || CallIn(message) is not { } call)
            return message;
        var writer = new WireWriter();
        (call with { Collateral = TeeProof.Fitting(await FilesAsync(folder, logger, cancellationToken)) }).Write(writer);
        return message with { Body = writer.ToArray() };
    }

    private static AttestCall? CallIn(EnclaveMessage message)
    {
        if ((EnclaveCallKind)message.Kind != EnclaveCallKind.Attest)
            return null;
        var reader = new WireReader(message.Body.Span);
        var call = AttestCall.Read(ref reader);
        return reader.AtEnd ? call : null;
    }

    // Whoever may ask for an attestation gets these files, so nothing but collateral is passed on.
    private static async Task<List<ReadOnlyMemory<byte>>> FilesAsync(string folder, ILogger logger, CancellationToken cancellationToken)
    {
        var files = new List<ReadOnlyMemory<byte>>();
        try
        {
            foreach (var file in new DirectoryInfo(folder).EnumerateFiles().OrderByDescending(file => file.LastWriteTimeUtc))
            {
                var content = await ContentAsync(file, cancellationToken);
                if (TeeCollateral.Parse(content).Refusal is null && content.AsSpan().IndexOf("PRIVATE KEY"u8) < 0)
                    files.Add(content);
                else
                    LogNoCollateral(logger, file.FullName);
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            LogUnreadable(logger, folder, fault.Message);
        }

        return files;
    }

    // Empty if it can't be read, so that one such file doesn't hide the older ones.
    private static async Task<byte[]> ContentAsync(FileInfo file, CancellationToken cancellationToken)
    {
        try
        {
            return file.Length is > 0 and <= TeeCollateral.Limit ? await File.ReadAllBytesAsync(file.FullName, cancellationToken) : [];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    [LoggerMessage(
        EventId = 4002,
        Level = LogLevel.Warning,
        Message = "{File} is left out: expected a readable file with the makers' certificates or lists, or Intel's documents"
    )]
    private static partial void LogNoCollateral(ILogger logger, string file);

    [LoggerMessage(EventId = 4003, Level = LogLevel.Warning, Message = "The collateral in {Folder} can't be read: {Reason}")]
    private static partial void LogUnreadable(ILogger logger, string folder, string reason);
}
