# The tests that verify each defence in SECURITY.md.

Access to the host:
  - TestALabCannotReachBeyondItselfUnlessItIsTrusted
  - trust.txtar
  - TestWhatIsNotSupportedIsRefusedByNameAndLine
  - TestTheTableKnowsEveryKeyOfTheSpecification

The commands of the guide and the try list:
  - TestAStrangersCommandsRunOnlyWithTrust
  - TestOnlyACopyWithTheCataloguesCommandsIsNoStranger
  - TestWithheldCommandsAreShownAndOnlyWhatTheLearnerTypesRuns

Control:
  - TestAPhoneCanOnlyVote
  - TestTheProjectorAnswersOnlyToItsOwnName

Votes:
  - TestAPhoneCanOnlyVote
  - TestNoAnswerReachesAPhoneBeforeTheResult

Floods of votes:
  - TestAFloodStopsNoOtherVoterAtItsAddress

Programs under test:
  - TestAProgramIsConfinedWhateverItsLabSays
  - TestOnlyRegularSourceFilesLeaveTheFolder
  - TestAProgramThatMisbehavesGetsAClearMessage

Designs:
  - TestADesignCannotChangeTheBrief
  - TestADesignRunsAsCopiesOfTheTemplates
Impersonating containers:
  - TestNobodyPassesForOneOfDdsctlsOwn
  - TestNobodyElseMayCallItselfAHelper
  - TestWhatAnotherToolRunsIsSeenAndNeverTouched
  - foreign.txtar

Escape sequences and markup:
  - TestEveryMistakeIsNamedWithItsPlace
  - TestNothingThatATerminalObeysIsLeft
  - TestColoursOfOurOwnStay
  - TestATableShowsNoSequencesOfOthers
  - TestMergedLogsAreHarmlessOnATerminal
  - TestWhatOthersWriteDoesNotReachTheTerminal
  - TestTextIsCutWithAnEllipsisAndCleaned
  - TestWordsOfALabCannotBecomeMarkup

Endless input:
  - TestEveryKindOfFileHasLimits
  - TestAFilePastALimitIsRefused
  - TestAProjectPastALimitIsRefused
  - TestALadderOfDependenciesIsLoaded
  - TestAFileWithoutEndIsRefused
  - TestAPipeDoesNotBlockEither
  - TestALabThatWouldNeverEndIsRefused
  - TestCtrlCEndsACommandThatWaitsForAFile

Builds:
  - TestALoginGoesOnlyToItsRegistry
  - TestBuildKitGetsOnlyTheLoginOfTheRegistryThatAsks
  - TestAFrontendCanReadOnlyTheBuildContext

Labs from a class:
  - TestALabFromAClassIsConfined
  - TestStudentsGetNoAnswersAndNoPrivateFiles
  - TestALabFromTheServerStaysInItsFolder
  - TestAClassCannotPassForTheCatalogue

Substituted images:
  - TestOwnImagesAreNeverAskedOfARegistry
  - TestABuildNeverAsksARegistryForOwnImages
  - TestNoPodPullsAnImageOfDdsctlFromDockerHub
  - TestAComposeExportPullsNoImageOfDdsctl
  - TestWhatIsFetchedIsPinned
  - TestAFileThatIsNotTheOneMeantIsRefusedAndNotKept

Your volumes:
  - TestLabDownKeepsAUsersOrdersIfItCannotAsk
  - TestLabDownAsksBeforeItDeletesAUsersVolumes
  - TestAUsersVolumesSurviveUntilTheirDeletionIsRequested
  - TestLabDownRemovesNoLabThatItHasNotNamed

Your traffic:
  - TestDefaultsHarmNoDataNoImageAndNobodyOutside
  - TestAProjectKeepsItsDNSItsLogsAndItsDataUnlessLabYAMLSaysOtherwise

Your results:
  - TestACommandThatRunsTwiceLosesNoFile
  - TestASecondRecordingNeverCostsTheFirst
  - TestNoRunReplacesTheEvidenceOfAnother
  - TestPruneRemovesOnlyOldRecordsAndOnlyOnRequest

Your images:
  - TestOnlyImagesThatDdsctlHasBuiltAreReplacedOrRemoved
  - TestBothBuildersTellDdsctlsImagesFromDerivedOnes
  - TestPruneLeavesDerivedImagesWithoutAName
  - TestAnImportTakesNamesOnlyFromDdsctlsImages

Private copies:
  - TestATestOfAProjectThatIsNotRunningGetsACopyOfItsData
  - TestTheCopyOfAKilledCommandStopsItsTrafficAndIsRemoved
  - TestALabelCannotHaveAnotherFolderRemoved
  - TestACopyOnlyRestartsWhileACommandUsesIt
  - TestACopyKeepsOnlyLabelsThatDescribeIt

Calls to the outside:
  - TestACopyStaysClosedFromItsFirstNodeToItsRemoval
  - TestAFenceRefusesAndCountsWhatLeavesAndNothingElse
  - TestAnExperimentSendsNoMailThroughTheRealProvider
  - TestACopyThatCannotBeClosedOnlyStartsIfEverythingIsAllowed
  - TestAFenceIsOnlySweptIfItsCopyHasGone
  - TestAClosedCopySharesOnlyMountsWithoutSockets
  - TestACopyDoesNotReachTheHostThroughASocketInAMountedFolder

Your logs:
  - TestOnlyALabForLearnersIsQuotedUnasked
  - TestWhatAServicePrintsStaysOnTheMachine
  - TestEveryCommandIsSearchedForTheMarkerOrCannotSeeIt
  - TestAReportHasNoPasswordFromAMountedFileOrARow

Secrets in reports:
  - TestAStartKnowsThePasswordInEveryRowOfAWorkload
  - TestAKeyInTheUserNameOfAURLIsSentButNotShown
  - TestTheFilterKnowsTheCredentialsInOptionsHooksAndInlineConfigs
  - TestTheFilterHidesAProjectsSecretsAndNothingElse
  - TestLogsAndCommandsHaveNoSecretThatAContainerHasGot
  - TestNoFormatQuotesAResponseAndAPrivateFileDoes
  - TestNothingThatExploreWritesHasTheProjectsPassword
  - TestAnExperimentDescribesAResponseAndDoesNotQuoteIt

Clusters:
  - TestOnlyALocalClusterNeedsNoName
  - TestATunnelToHostedMachinesIsNotLocal
  - TestOnlyAPortOnAllAddressesIsPublic
  - TestEveryLabOfTheCatalogueIsValidAndKeepsItsRestrictions
  - TestRestrictionsThatKubernetesLacksAreReported

Labs that are not assigned:
  - TestALabIsWithheldUntilOneOfItsPartsIsAssigned
  - TestAClassFileHasOnlyTheLabsThatAreAssigned
  - TestAStudentLearnsNothingOfALabUntilItIsAssigned

Tokens:
  - TestNobodyReachesAnothersRecord
  - TestATokenIsRecognisedAndNoOther
  - TestNothingKeptKnowsNoToken
  - TestTokensAreInNoLog
  - TestTheProjectorsLinkShowsNoNamesAndOpensNothingElse
  - TestTheInstructorsPages

A fake server:
  - TestTheServerIsKnownByItsPinAndNoOtherIs
  - TestTheAuthorityStaysAndItsKeyIsPrivate
  - TestAMemberFollowsTheServerToItsOtherAddresses
  - TestAShortCodeOpensItsBoxAndNoOther

Invented grades:
  - TestMarksWithoutEvidenceAreDoubtfulAndDoNotCount
  - TestACopyWithAnotherLayoutIsStillACopy
  - TestTheServerGradesEvidenceItselfAndMarksWhatDoesNotMatch
  - TestNobodyEarnsMoreThanTheCourseGives
  - TestEvidenceThatWasTamperedWithIsJudgedByWhatItSays
  - TestARevealedAnswerAndHintsAreRemembered
  - TestWrongAnswersCostWhatTheInstructorDecided

Floods and malformed submissions:
  - TestTheLimitsHoldForEachStudentAndAddress
  - TestAllRequestsOfAnAddressAreLimited
  - TestARecordHasAnEnd
  - TestEvidenceIsPackedAndBounded
  - TestWhatIsMalformedIsRefused
  - TestASubmissionIsHeldToItsBounds

Deceptive names:
  - TestNamesAreCleanedAndCompared
  - TestNamesThatLookTheSameAreEqual
  - TestThePageKeepsToItself
  - TestTextIsNeverAFormulaWhicheverSeparatorTheSpreadsheetUses
  - TestTheExportHasALineForEachMark

Joining as another student:
  - TestNobodyJoinsAsSomebodyElseOfTheRoster
  - TestAResetOpensThePersonalLinkOnce
  - TestAClosedClassIsJoinedWithPersonalLinksOnly

Downloads:
  - TestOnlyProgramsAndExportedImagesAreOffered
  - TestOnlyALinkOfTheClassLeadsToItsDownloads
  - TestAFileIsSentOnlyAsItWasHashed
  - TestTheCommandsWorkInTheStudentsShell

Files that are handed in:
  - TestAFileCountsOnlyForTheStudentWhomTheCourseSystemNames
  - TestABadFileIsNamedAndStopsNothing
  - TestAnArchiveWithTooManyFilesIsRefused
  - TestAWorkFileIsReadOnlyUpToItsLimit

Services:
  - TestEveryServiceOfTheCatalogueIsConfined
  - TestEveryImageKeepsTheHouseRules
  - TestEveryImageDoesItsWorkWithoutPrivileges

The wire:
  - TestAHelperHasNothingToHarmTheHostWith
  - TestTheHelpersCannotHarmTheHost
  - TestASetThatIsFullCountsNoNewLinksAndHarmsNothing
  - TestAddressesOutsideDoNotPileUp
  - TestALineHoldsNoMoreThanItsBounds
  - TestTheTableGoesWithItsOwner
  - TestAnOwnerThatIsKilledLeavesNoRuleAndNoHarm
  - TestAFaultEndsByItselfAlthoughNobodyIsConnected

Reading requests:
  - TestRequestsAreReadOnceOnTheLinksOfTheCounters
  - FuzzPackets

Request faults:
  - TestTheProxyHasNoPortAndSeesNoOtherLink
  - TestEncryptedAndUnknownLinksAreLeftAloneAndRefused
  - TestMemoryDoesNotDependOnTheSizeOfABody
  - FuzzUnselectedBytesPassUnchanged
  - TestAfterTheWireIsKilledTheLinkWorks

Simulated checks:
  - TestAContainerHasTheFilesOfItsNodeButNoneOfItsRights
  - TestANodeWithAMountOutsideTheLabOrWithABuildGetsNoContainer
  - TestTheReplicasShareOneContainerThatIsRemovedAfterAnInterruption
The check of shared folders:
  - TestTheCheckOfSharedFoldersCanOnlyRead
Temporary helpers:
  - TestAProgramBesideANodeHasOnlyTheCapabilitiesThatItNeeds
  - TestTheLoopbackHelperCanOnlyReadPackets
  - TestAHelperJoinsOnlyTheNamespacesOfALab
  - TestRequestsBetweenSidecarsAreRead
  - TestALessonNeedsOnlyDdsctlOnThePath
  - TestTheLabsShellHasTheRealClientsAndLeavesNothingBehind

Hostile responses:
  - TestAnAnswerWithoutAnEndIsCutOff
  - TestASilentComponentCostsATimeoutNotAHang
  - TestNonsenseIsAnErrorThatNamesTheComponent
  - TestAGigabyteOfLogsIsNotKeptInMemory

The binary for containers:
  - TestWhatOthersCanWriteIsNotRun
  - TestAProgramThatIsNotOfThisVersionIsNotUsed
  - TestADamagedProgramInTheCacheIsReplaced
