using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Crypto.Native;

/// <summary>An <c>SSL *</c>, with the buffers that it took over.</summary>
internal sealed class SslHandle() : SafeHandleZeroOrMinusOneIsInvalid(ownsHandle: true)
{
    protected override bool ReleaseHandle()
    {
        Ssl.Free(handle);
        return true;
    }
}
