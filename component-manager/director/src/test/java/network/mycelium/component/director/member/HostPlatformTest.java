package network.mycelium.component.director.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostPlatformTest {
    private static final String V2 = "flags\t: fpu cx16 lahf_lm pni ssse3 sse4_1 sse4_2 popcnt";
    private static final String AVX2 = " avx avx2 bmi1 bmi2 f16c fma abm movbe xsave xsaveopt";

    @Test
    void a_level_requires_all_its_flags_and_those_of_lower_levels() {
        assertThat(HostPlatform.level("")).isEqualTo("x86-64-v1");
        assertThat(HostPlatform.level(V2 + AVX2)).isEqualTo("x86-64-v2");
        assertThat(HostPlatform.level(V2 + " aes pclmulqdq avx")).isEqualTo("x86-64-v2-aes");
        assertThat(HostPlatform.level(V2 + " aes pclmulqdq avx512f" + AVX2)).isEqualTo("x86-64-v3");
    }
}
