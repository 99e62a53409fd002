package dev.suil.internal.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class Sha512CryptTest {

    @Test
    void hashesAreThoseOfOpenssl() {
        assertThat(Sha512Crypt.hash("word", "salt"))
                .isEqualTo(
                        "$6$salt$SHwCyEKlAiXW956/wYdMChPHWiJ90jqMsFJ.j39tpHbE8.8m44lxJYeF8u.8icflUcm4aRzrvyTUzq7M9UI0X.");
        assertThat(Sha512Crypt.hash("ä".repeat(40), "0123456789abcdefgh"))
                .isEqualTo(
                        "$6$0123456789abcdef$A82HdiaVwmwR.mhbHefUCaEGCdLUBGCzyQj2fsS82mxAYlW5bhycRXgwtXovNcJR2P4wVR.SovHFuRI8k.LuX/");
    }
}
