package io.osmia.addon.routes;

import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import java.security.cert.CertificateException;
import java.util.List;

/**
 * The certificates of the setting. While its text is invalid, those of the last valid text stay in use, also under a new leader.
 *
 * @param error empty if the setting is valid
 */
record UserCertificates(List<Issued> all, String error) {

    static UserCertificates load(OsmiaClient client, String setting) throws CertificateException {
        Records<String> lastValid = new Records<>(client, "routes.user-certificates", String.class, true);
        String stored = String.join("", lastValid.all());
        List<Issued> all = Issued.ofUser(stored);
        try {
            if (!setting.equals(stored)) {
                all = Issued.ofUser(setting);
                lastValid.register("the last valid certificates of the setting").put("", setting);
            }
            return new UserCertificates(all, "");
        } catch (CertificateException e) {
            return new UserCertificates(all,
                    "The setting certificates is invalid, and the previous certificates stay in use: "
                            + e.getMessage());
        } catch (StatusRuntimeException e) {
            return new UserCertificates(all, "The setting 'certificates' is in use, but its fallback copy could not"
                    + " be stored: " + e.getMessage());
        }
    }
}
