package network.mycelium.containers.images.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.unpack.UnpackRules;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The registry answers as OCI's distribution specification 1.1 has it.
class RegistryTest {
    private static final byte[] BLOB = "0123456789".getBytes(UTF_8);
    private static final Digest DIGEST = Digest.of(BLOB);
    private static final String UPLOADS = "/v2/a/web/blobs/uploads/";

    @TempDir
    Path home;

    private Registry registry;

    @BeforeEach
    void an_empty_store() throws IOException {
        registry = new Registry(new ImageStore(home, 1 << 30, UnpackRules.USUAL), Optional.empty());
    }

    private Response send(String method, String address, byte[] body, String... headers) {
        String[] parts = address.split("\\?");
        Map<String, String> query = new HashMap<>();
        for (String pair : parts.length == 1 ? new String[0] : parts[1].split("&")) {
            query.put(pair.split("=")[0], pair.split("=")[1]);
        }
        Map<String, String> all = new HashMap<>();
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        return registry.answer(new RegistryRequest(method, parts[0], query, all, new ByteArrayInputStream(body)));
    }

    private Response send(String method, String address) {
        return send(method, address, new byte[0]);
    }

    private static String text(Response response) throws IOException {
        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        assertThat(out.size()).isEqualTo((int) response.length());
        return out.toString(UTF_8);
    }

    private void push() {
        assertThat(send("POST", UPLOADS + "?digest=" + DIGEST, BLOB).status()).isEqualTo(201);
    }

    private byte[] manifest(String more) {
        return """
                {"schemaVersion":2,"mediaType":"%s","artifactType":"a/b","config":{"mediaType":"c/d","digest":"%s","size":10},\
                "layers":[]%s}""".formatted(MediaTypes.MANIFEST, DIGEST, more).getBytes(UTF_8);
    }

    @Test
    void blobs_come_in_chunks_in_their_order() throws IOException {
        assertThat(send("GET", "/v2/").status()).isEqualTo(200);
        Response begun = send("POST", UPLOADS);
        assertThat(begun.status()).isEqualTo(202);
        String place = begun.headers().get("Location");
        assertThat(place).startsWith(UPLOADS);

        byte[] half = "01234".getBytes(UTF_8);
        assertThat(send("PATCH", place, half, "content-range", "5-9").status()).isEqualTo(416);
        assertThat(send("PATCH", place, half, "content-range", "0-4").headers()).containsEntry("Range", "0-4");
        Response there = send("GET", place);
        assertThat(there.status()).isEqualTo(204);
        assertThat(there.headers()).containsEntry("Range", "0-4");
        Response done = send("PUT", place + "?digest=" + DIGEST, "56789".getBytes(UTF_8), "content-range", "5-9");
        assertThat(done.status()).isEqualTo(201);
        assertThat(done.headers()).containsEntry("Location", "/v2/a/web/blobs/" + DIGEST);
        assertThat(text(send("GET", "/v2/a/web/blobs/" + DIGEST))).isEqualTo("0123456789");
        assertThat(send("GET", place).status()).isEqualTo(404);
    }

    @Test
    void parts_of_blobs_are_given() throws IOException {
        push();
        String blob = "/v2/a/web/blobs/" + DIGEST;
        Response part = send("GET", blob, new byte[0], "range", "bytes=3-5");
        assertThat(part.status()).isEqualTo(206);
        assertThat(part.headers()).containsEntry("Content-Range", "bytes 3-5/10");
        assertThat(text(part)).isEqualTo("345");
        assertThat(text(send("GET", blob, new byte[0], "range", "bytes=8-"))).isEqualTo("89");
        assertThat(send("GET", blob, new byte[0], "range", "bytes=10-").status())
                .isEqualTo(416);
        assertThat(send("HEAD", blob).length()).isEqualTo(10);
    }

    @Test
    void what_is_there_is_mounted_and_other_blobs_are_pushed() {
        push();
        assertThat(send("POST", "/v2/b/blobs/uploads/?mount=%s&from=a/web".formatted(DIGEST))
                        .status())
                .isEqualTo(201);
        assertThat(send("POST", "/v2/b/blobs/uploads/?mount=%s&from=a/web".formatted(Digest.of(new byte[1])))
                        .status())
                .isEqualTo(202);
    }

    @Test
    void errors_have_the_codes_of_the_specification() throws IOException {
        String absent = Digest.of(new byte[1]).toString();
        assertThat(text(send("GET", "/v2/a/web/blobs/" + absent))).contains("BLOB_UNKNOWN");
        assertThat(text(send("GET", "/v2/a/web/blobs/sha256:1"))).contains("DIGEST_INVALID");
        assertThat(text(send("POST", UPLOADS + "?digest=" + absent, BLOB))).contains("DIGEST_INVALID");
        assertThat(text(send("GET", "/v2/a/web/manifests/x"))).contains("MANIFEST_UNKNOWN");
        assertThat(text(send("PUT", "/v2/a/web/manifests/x", BLOB))).contains("MANIFEST_INVALID");
        assertThat(text(send("PUT", "/v2/a/web/manifests/x", manifest("")))).contains("MANIFEST_BLOB_UNKNOWN");
        assertThat(text(send("PUT", "/v2/a/web/manifests/-x", manifest("")))).contains("NAME_INVALID");
        assertThat(text(send("GET", "/v2/A_/manifests/x"))).contains("NAME_INVALID");
        assertThat(text(send("GET", "/v2/a/web/tags/list"))).contains("NAME_UNKNOWN");
        assertThat(text(send("PATCH", UPLOADS + "x"))).contains("BLOB_UPLOAD_UNKNOWN");
        assertThat(send("PUT", "/v2/a/web/manifests/x", new byte[5 << 20]).status())
                .isEqualTo(413);
        assertThat(send("GET", "/v2/a/../../etc/passwd").status()).isEqualTo(404);
        assertThat(send("DELETE", "/v2/a/web/blobs/" + absent).status()).isEqualTo(404);
    }

    @Test
    void tags_are_listed_a_few_at_a_time() throws IOException {
        push();
        for (String tag : new String[] {"c", "a", "b"}) {
            assertThat(send("PUT", "/v2/a/web/manifests/" + tag, manifest("")).status())
                    .isEqualTo(201);
        }
        assertThat(text(send("GET", "/v2/a/web/tags/list")))
                .isEqualTo("{\"name\":\"a/web\",\"tags\":[\"a\",\"b\",\"c\"]}");
        assertThat(text(send("GET", "/v2/_catalog"))).isEqualTo("{\"repositories\":[\"a/web\"]}");
        Response two = send("GET", "/v2/a/web/tags/list?n=2");
        assertThat(text(two)).contains("[\"a\",\"b\"]");
        assertThat(two.headers().get("Link")).isEqualTo("</v2/a/web/tags/list?n=2&last=b>; rel=\"next\"");
        assertThat(text(send("GET", "/v2/a/web/tags/list?n=2&last=b"))).contains("[\"c\"]");
        assertThat(send("DELETE", "/v2/a/web/manifests/c").status()).isEqualTo(202);
        assertThat(send("GET", "/v2/a/web/manifests/c").status()).isEqualTo(404);
    }

    @Test
    void what_speaks_of_an_image_is_found_by_it() throws IOException {
        push();
        byte[] image = manifest("");
        Digest digest = Digest.of(image);
        send("PUT", "/v2/a/web/manifests/1", image);
        byte[] note = manifest(",\"subject\":{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%d}"
                .formatted(MediaTypes.MANIFEST, digest, image.length));
        Response pushed = send("PUT", "/v2/a/web/manifests/" + Digest.of(note), note);
        assertThat(pushed.headers()).containsEntry("OCI-Subject", digest.toString());
        String all = "/v2/a/web/referrers/" + digest;
        assertThat(text(send("GET", all))).contains(Digest.of(note).toString());
        assertThat(text(send("GET", all + "?artifactType=a/b")))
                .contains(Digest.of(note).toString());
        assertThat(text(send("GET", all + "?artifactType=x"))).contains("\"manifests\":[]");
        assertThat(text(send("GET", "/v2/a/web/referrers/" + DIGEST))).contains("\"manifests\":[]");
    }

    @Test
    void an_index_may_refer_to_an_image_until_it_is_deleted() throws IOException {
        byte[] index = """
                {"schemaVersion":2,"manifests":[],"artifactType":"a/c",
                 "subject":{"mediaType":"%s","digest":"%s","size":10}}""".formatted(MediaTypes.MANIFEST, DIGEST).getBytes(UTF_8);
        String address = "/v2/a/web/manifests/" + Digest.of(index);
        assertThat(send("PUT", address, index).headers()).containsEntry("OCI-Subject", DIGEST.toString());
        String referrers = "/v2/a/web/referrers/" + DIGEST;
        assertThat(text(send("GET", referrers + "?artifactType=a/c")))
                .contains(Digest.of(index).toString());

        assertThat(send("DELETE", address).status()).isEqualTo(202);
        assertThat(text(send("GET", referrers))).contains("\"manifests\":[]");
        assertThat(send("GET", address).status()).isEqualTo(404);
        assertThat(send("DELETE", address).status()).isEqualTo(404);
    }

    @Test
    void deleting_a_manifest_removes_its_tags_and_leaves_other_repositories_whole() {
        push();
        String blob = "/v2/a/web/blobs/" + DIGEST;
        assertThat(send("DELETE", blob).status()).isEqualTo(202);
        assertThat(send("GET", blob).status()).isEqualTo(404);

        push();
        List.of("a/web/manifests/1", "a/web/manifests/2", "b/manifests/1")
                .forEach(tag -> send("PUT", "/v2/" + tag, manifest("")));
        assertThat(send("DELETE", "/v2/a/web/manifests/" + Digest.of(manifest("")))
                        .status())
                .isEqualTo(202);
        assertThat(send("GET", "/v2/a/web/tags/list").status()).isEqualTo(404);
        assertThat(send("GET", "/v2/b/manifests/1").status()).isEqualTo(200);
        assertThat(send("DELETE", blob).status()).isEqualTo(405);
        assertThat(send("GET", blob).status()).isEqualTo(200);
    }

    @Test
    void content_may_be_named_by_sha512_and_foreign_layers_need_not_be_pushed() throws IOException {
        var sha512 = new Digest("0".repeat(128));
        Digest config = sha512.recomputed(new ByteArrayInputStream(BLOB));
        assertThat(config.toString()).startsWith("sha512:bb96c2fc40d2d546");
        assertThat(send("POST", UPLOADS + "?digest=" + sha512, BLOB).status()).isEqualTo(400);
        assertThat(send("POST", UPLOADS + "?digest=" + config, BLOB).status()).isEqualTo(201);
        byte[] json = """
                {"schemaVersion":2,"config":{"mediaType":"c/d","digest":"%s","size":10},"layers":[{"digest":"%s",
                 "mediaType":"application/vnd.oci.image.layer.nondistributable.v1.tar+gzip","size":5}]}""".formatted(config, sha512).getBytes(UTF_8);
        Digest manifest = sha512.recomputed(new ByteArrayInputStream(json));
        assertThat(send("PUT", "/v2/a/manifests/" + manifest, json).status()).isEqualTo(201);
        assertThat(send("GET", "/v2/a/manifests/" + manifest).headers())
                .containsEntry("Docker-Content-Digest", manifest.toString());
        assertThat(text(send("GET", "/v2/a/blobs/" + config))).isEqualTo("0123456789");
        assertThat(send("GET", "/v2/a/blobs/sha256:" + config.hex()).status()).isEqualTo(400);
    }
}
