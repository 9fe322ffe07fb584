package network.mycelium.repository.maven.resolver;

import java.util.function.Consumer;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.spi.connector.checksum.ChecksumPolicy;
import org.eclipse.aether.spi.connector.checksum.ChecksumPolicyProvider;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.transfer.TransferResource;

/// Refuses a download whose checksum does not match, whatever the settings say: it would be signed next. A missing
/// checksum is a warning, or an error where the repository's `checksumPolicy` is `fail`.
final class StrictChecksums implements ChecksumPolicyProvider {
    private final Consumer<String> warnings;

    StrictChecksums(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    @Override
    public String getEffectiveChecksumPolicy(RepositorySystemSession session, String first, String second) {
        return RepositoryPolicy.CHECKSUM_POLICY_FAIL.equals(second) ? second : first;
    }

    @Override
    public ChecksumPolicy newChecksumPolicy(
            RepositorySystemSession session, RemoteRepository repository, TransferResource resource, String policy) {
        return new ChecksumPolicy() {
            @Override
            public boolean onChecksumMatch(String algorithm, ChecksumKind kind) {
                return true;
            }

            @Override
            public void onChecksumMismatch(String algorithm, ChecksumKind kind, ChecksumFailureException mismatch)
                    throws ChecksumFailureException {
                throw mismatch;
            }

            @Override
            public void onChecksumError(String algorithm, ChecksumKind kind, ChecksumFailureException error)
                    throws ChecksumFailureException {
                throw error;
            }

            @Override
            public void onNoMoreChecksums() throws ChecksumFailureException {
                if (RepositoryPolicy.CHECKSUM_POLICY_FAIL.equals(policy)) {
                    throw new ChecksumFailureException("Checksum validation failed, no checksums available");
                }
                warnings.accept("%s has no checksum in the repository %s, so it was not verified."
                        .formatted(resource.getResourceName(), repository.getId()));
            }

            @Override
            public void onTransferRetry() {
                // There is no state to reset.
            }

            @Override
            public boolean onTransferChecksumFailure(ChecksumFailureException failure) {
                return false;
            }
        };
    }
}
