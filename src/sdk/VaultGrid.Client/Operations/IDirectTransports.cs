using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Operations;

/// <summary>A way to the grid that passes no relay, and takes the caller's word for who it is.</summary>
internal interface IDirectTransports
{
    IOperationTransport For(CertificateIdentity caller, VaultGridClientOptions options);
}
